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

result<pid_t> start(const agents::command& what, int output, int errors) {
  std::vector<std::string> environment;
  for (auto& [key, value] : what.environment) environment.push_back(key + "=" + value);
  return spawn_child({.arguments = what.arguments,
                      .environment = std::move(environment),
                      .input = what.input,
                      .output = output,
                      .errors = errors,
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

// False at the end of the pipe.
bool read_errors(int from, std::string& to) {
  std::array<char, 65536> room{}; // a full pipe, so that one read after the exit gets the rest
  auto got = ::read(from, room.data(), room.size());
  if (got > 0 && to.size() < max_brief_output) to.append(room.data(), static_cast<std::size_t>(got));
  return got > 0;
}

// Until it has ended and its output too. Empty, or why not.
std::string listen(int from, int errors, int ended, int timer, agents::exited& to) {
  auto& said = to.output;
  bool open = true, lives = true;
  while (open || lives) {
    std::array<pollfd, 4> waits{
        {{open ? from : -1, POLLIN, 0}, {lives ? ended : -1, POLLIN, 0}, {timer, POLLIN, 0}, {errors, POLLIN, 0}}};
    if (::poll(waits.data(), waits.size(), -1) < 0 && errno != EINTR) return std::strerror(errno);
    if (waits[2].revents != 0) return "timed out";
    if (waits[1].revents != 0) lives = false;
    if (waits[3].revents != 0 && !read_errors(errors, to.error_output)) errors = -1;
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

result<agents::exited> run_to_exit(const agents::command& what, duration at_most) {
  using namespace brief_detail;
  auto ends = make_pipe();
  if (!ends) return std::unexpected(ends.error());
  auto errors = make_pipe();
  if (!errors) return std::unexpected(errors.error());
  agents::descriptor from(std::move(ends->reader)), timer(timer_of(at_most));
  auto started = start(what, ends->writer.get(), errors->writer.get());
  if (!started) return std::unexpected(started.error());
  auto child = *started;
  ends->writer = {};
  errors->writer = {};
  agents::descriptor ended(static_cast<int>(::syscall(SYS_pidfd_open, child, 0)));
  agents::exited out;
  auto wrong = timer.get() < 0 || ended.get() < 0
                   ? std::string(std::strerror(errno))
                   : listen(from.get(), errors->reader.get(), ended.get(), timer.get(), out);
  if (!wrong.empty()) ::kill(-child, SIGKILL);
  auto exited = wait_for_exit(child);
  ::kill(-child, SIGKILL); // whatever it left behind
  if (!wrong.empty()) return failure(wrong);
  if (!exited.status) return failure(exited.text);
  out.status = *exited.status;
  return out;
}

result<std::string> run_briefly(const agents::command& what, duration at_most) {
  auto ended = run_to_exit(what, at_most);
  if (!ended) return std::unexpected(ended.error());
  if (ended->status != 0) return failure("exit status " + std::to_string(ended->status));
  return std::move(ended->output);
}

} // namespace troupe::cli
