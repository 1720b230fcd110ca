#include "tools/troupe/run_briefly.hpp"

#include "tools/client/child_process.hpp"

#include <array>
#include <cerrno>
#include <csignal>
#include <cstring>
#include <fcntl.h>
#include <poll.h>
#include <sys/syscall.h>
#include <sys/timerfd.h>
#include <unistd.h>

namespace troupe::cli {

namespace brief_detail {

result<pid_t> start(const agents::command& what, int output) {
  std::vector<std::string> environment;
  for (auto& [key, value] : what.environment) environment.push_back(key + "=" + value);
  return spawn_child({.arguments = what.arguments,
                      .environment = std::move(environment),
                      .input = what.input,
                      .output = output,
                      .errors = spawn_options::discard,
                      .own_group = true});
}

int timer_of(duration at_most) {
  auto fd = ::timerfd_create(CLOCK_MONOTONIC, TFD_CLOEXEC);
  auto seconds = std::chrono::duration_cast<std::chrono::seconds>(at_most);
  itimerspec when{};
  when.it_value.tv_sec = seconds.count();
  when.it_value.tv_nsec = (at_most - seconds).count();
  if (fd >= 0) ::timerfd_settime(fd, 0, &when, nullptr);
  return fd;
}

// Until it has ended and its output too. Empty, or why not.
std::string listen(int from, int ended, int timer, std::string& said) {
  bool open = true, lives = true;
  while (open || lives) {
    std::array<pollfd, 3> waits{{{open ? from : -1, POLLIN, 0}, {lives ? ended : -1, POLLIN, 0}, {timer, POLLIN, 0}}};
    if (::poll(waits.data(), waits.size(), -1) < 0 && errno != EINTR) return std::strerror(errno);
    if (waits[2].revents != 0) return "timed out";
    if (waits[1].revents != 0) lives = false;
    if (waits[0].revents == 0) continue;
    std::array<char, 65536> room{};
    auto got = ::read(from, room.data(), room.size());
    if (got <= 0)
      open = false;
    else
      said.append(room.data(), static_cast<std::size_t>(got));
    if (said.size() > max_brief_output) return "the output is too large";
  }
  return {};
}

} // namespace brief_detail

result<std::string> run_briefly(const agents::command& what, duration at_most) {
  using namespace brief_detail;
  auto ends = make_pipe();
  if (!ends) return tl::unexpected(ends.error());
  agents::descriptor from(std::move(ends->reader)), timer(timer_of(at_most));
  auto started = start(what, ends->writer.get());
  if (!started) return tl::unexpected(started.error());
  auto child = *started;
  ends->writer = {};
  agents::descriptor ended(static_cast<int>(::syscall(SYS_pidfd_open, child, 0)));
  std::string said;
  auto wrong = timer.get() < 0 || ended.get() < 0 ? std::string(std::strerror(errno))
                                                  : listen(from.get(), ended.get(), timer.get(), said);
  if (!wrong.empty()) ::kill(-child, SIGKILL);
  auto exited = wait_for_exit(child);
  ::kill(-child, SIGKILL); // whatever it left behind
  if (!wrong.empty()) return failure(wrong);
  if (exited.status != 0) return failure(exited.text);
  return said;
}

} // namespace troupe::cli
