#include "tools/client/screens/errand_runner.hpp"

#include "tools/client/child_process.hpp"

#include <array>
#include <cerrno>
#include <csignal>
#include <cstdlib>
#include <cstring>
#include <fcntl.h>
#include <unistd.h>
#include <utility>

namespace troupe::screens {

std::string errand_runner::start(const errand& e, const std::string& socket) {
  end();
  auto output = cli::make_pipe();
  if (!output) return output.error().text;
  auto arguments = e.arguments;
  arguments.insert(arguments.begin(), "troupe");
  ::setenv("TROUPE_SOCKET", socket.c_str(), 1);
  ::setenv(errand_variable, "1", 1);
  auto child = cli::spawn_child({.arguments = std::move(arguments),
                                 .program = "/proc/self/exe",
                                 .input = e.input,
                                 .output = output->writer.get(),
                                 .errors = output->writer.get()});
  if (!child) return child.error().text;
  child_ = *child;
  from_ = std::move(output->reader);
  ::fcntl(from_.get(), F_SETFL, O_NONBLOCK);
  what_ = e;
  output_.clear();
  return {};
}

std::optional<errand_runner::outcome> errand_runner::read() {
  std::array<char, 65536> room{};
  for (;;) {
    auto got = ::read(from_.get(), room.data(), room.size());
    if (got < 0 && errno == EINTR) continue;
    if (got < 0 && (errno == EAGAIN || errno == EWOULDBLOCK)) return std::nullopt;
    if (got <= 0) break;
    if (output_.size() < max_errand_output) output_.append(room.data(), static_cast<std::size_t>(got));
  }
  from_ = {};
  return outcome{cli::wait_for_exit(std::exchange(child_, 0)).status.value_or(1), std::exchange(output_, {})};
}

void errand_runner::end() {
  from_ = {};
  if (child_ <= 0) return;
  ::kill(child_, SIGTERM);
  cli::wait_for_exit(std::exchange(child_, 0));
}

} // namespace troupe::screens
