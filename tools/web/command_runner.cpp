#include "tools/web/command_runner.hpp"

#include "actors/env/posix_basics.hpp"
#include "tools/client/api_token.hpp"
#include "tools/client/child_process.hpp"
#include "tools/client/read_only.hpp"

#include <fmt/format.h>

#include <array>
#include <cerrno>
#include <csignal>
#include <cstring>
#include <filesystem>
#include <poll.h>
#include <unistd.h>

namespace troupe::web {

namespace command_runner {

constexpr int check_interval = 200; // milliseconds

// The second variable has no effect beside a token. It keeps a `troupe` that ignores the token from using the rights of
// this process.
std::vector<std::string> environment_with(const std::string& token) {
  const auto prefix = std::string(cli::api_token_variable) + "=";
  std::vector<std::string> out{prefix + token, std::string(cli::read_only_variable) + "=1"};
  for (char** each = environ; *each != nullptr; ++each)
    if (!std::string_view(*each).starts_with(prefix)) out.emplace_back(*each);
  return out;
}

result<std::string> read_output(int from, std::chrono::seconds limit, const std::atomic<bool>& ending) {
  const auto deadline = env::posix_now() + limit;
  std::string out;
  std::array<char, 16384> room{};
  while (out.size() <= max_command_output) {
    if (ending) return failure("troupe-web is shutting down");
    if (env::posix_now() >= deadline)
      return failure(fmt::format("the command did not finish within {} s", limit.count()));
    pollfd waits{from, POLLIN, 0};
    if (::poll(&waits, 1, check_interval) <= 0) continue;
    const auto got = ::read(from, room.data(), room.size());
    if (got == 0) return out;
    if (got < 0 && errno != EINTR) return failure(std::strerror(errno));
    if (got > 0) out.append(room.data(), static_cast<std::size_t>(got));
  }
  return failure("the command's output is too large");
}

} // namespace command_runner

result<std::string> find_troupe_program() {
  std::error_code ignored;
  const auto here = std::filesystem::read_symlink("/proc/self/exe", ignored).parent_path();
  const auto beside = here / "troupe";
  const auto in_bin = here.parent_path() / "bin" / "troupe";
  for (const auto& path : {beside, in_bin})
    if (path.is_absolute() && ::access(path.c_str(), X_OK) == 0) return path.string();
  return failure(fmt::format("--api needs the program {} or {}. Install it.", in_bin.string(), beside.string()));
}

result<std::string> run_with_token(std::vector<std::string> command, const std::string& token,
                                   std::chrono::seconds limit, const std::atomic<bool>& ending) {
  auto ends = cli::make_pipe();
  if (!ends) return std::unexpected(ends.error());
  const auto child = cli::spawn_child({.arguments = std::move(command),
                                       .environment = command_runner::environment_with(token),
                                       .input = "",
                                       .output = ends->writer.get(),
                                       .errors = cli::spawn_options::discard});
  if (!child) return failure("cannot start `troupe`: " + child.error().text);
  ends->writer = {};
  auto output = command_runner::read_output(ends->reader.get(), limit, ending);
  if (!output) ::kill(*child, SIGKILL);
  cli::wait_for_exit(*child);
  return output;
}

} // namespace troupe::web
