#include "tools/client/screens/errand_runner.hpp"

#include <array>
#include <cerrno>
#include <csignal>
#include <cstdlib>
#include <cstring>
#include <fcntl.h>
#include <spawn.h>
#include <sys/wait.h>
#include <unistd.h>
#include <utility>

namespace troupe::screens {

namespace errand_detail {

std::vector<char*> pointers(std::vector<std::string>& texts) {
  std::vector<char*> out;
  for (auto& t : texts) out.push_back(t.data());
  out.push_back(nullptr);
  return out;
}

struct pipe_ends {
  int from = -1, to = -1;
  pipe_ends() {
    std::array<int, 2> ends{};
    if (::pipe2(ends.data(), O_CLOEXEC) == 0) from = ends[0], to = ends[1];
  }
  ~pipe_ends() {
    if (from >= 0) ::close(from);
    if (to >= 0) ::close(to);
  }
  pipe_ends(const pipe_ends&) = delete;
  pipe_ends& operator=(const pipe_ends&) = delete;
};

} // namespace errand_detail

std::string errand_runner::start(const errand& e, const std::string& socket) {
  end();
  errand_detail::pipe_ends input, output;
  if (input.from < 0 || output.from < 0) return std::strerror(errno);
  // A name and its end of line: far less than a pipe holds.
  if (::write(input.to, e.input.data(), e.input.size()) != static_cast<ssize_t>(e.input.size()))
    return std::strerror(errno);
  auto arguments = e.arguments;
  arguments.insert(arguments.begin(), "troupe");
  ::setenv("TROUPE_SOCKET", socket.c_str(), 1);
  posix_spawn_file_actions_t files;
  ::posix_spawn_file_actions_init(&files);
  ::posix_spawn_file_actions_adddup2(&files, input.from, STDIN_FILENO);
  ::posix_spawn_file_actions_adddup2(&files, output.to, STDOUT_FILENO);
  ::posix_spawn_file_actions_adddup2(&files, output.to, STDERR_FILENO);
  auto failed =
      ::posix_spawn(&child_, "/proc/self/exe", &files, nullptr, errand_detail::pointers(arguments).data(), environ);
  ::posix_spawn_file_actions_destroy(&files);
  if (failed != 0) {
    child_ = 0;
    return std::strerror(failed);
  }
  from_ = std::exchange(output.from, -1);
  ::fcntl(from_, F_SETFL, O_NONBLOCK);
  what_ = e;
  output_.clear();
  return {};
}

std::optional<errand_runner::outcome> errand_runner::read() {
  std::array<char, 65536> room{};
  for (;;) {
    auto got = ::read(from_, room.data(), room.size());
    if (got < 0 && errno == EINTR) continue;
    if (got < 0 && (errno == EAGAIN || errno == EWOULDBLOCK)) return std::nullopt;
    if (got <= 0) break;
    if (output_.size() < max_errand_output) output_.append(room.data(), static_cast<std::size_t>(got));
  }
  ::close(std::exchange(from_, -1));
  int status = 0;
  while (::waitpid(child_, &status, 0) < 0 && errno == EINTR) {
  }
  child_ = 0;
  return outcome{WIFEXITED(status) ? WEXITSTATUS(status) : 1, std::exchange(output_, {})};
}

void errand_runner::end() {
  if (from_ >= 0) ::close(std::exchange(from_, -1));
  if (child_ <= 0) return;
  ::kill(child_, SIGTERM);
  int status = 0;
  while (::waitpid(child_, &status, 0) < 0 && errno == EINTR) {
  }
  child_ = 0;
}

} // namespace troupe::screens
