#include "tools/run_command/supervisor.hpp"

#include "tools/agent_call/clock.hpp"
#include "tools/run_command/output.hpp"

#include <fmt/format.h>

#include <climits>
#include <csignal>
#include <cstring>
#include <poll.h>
#include <sys/ioctl.h>
#include <sys/prctl.h>
#include <sys/signalfd.h>
#include <sys/wait.h>

namespace troupe::run_command {

namespace supervisor_detail {

using agents::descriptor;

struct pipe_ends {
  descriptor reading, writing;
};

pipe_ends open_pipe() {
  std::array ends{-1, -1};
  [[maybe_unused]] const int failed = ::pipe2(ends.data(), O_CLOEXEC);
  return {descriptor{ends[0]}, descriptor{ends[1]}};
}

answer system_failure() {
  return {code::generic, std::string("cannot create a process: ") + std::strerror(errno)};
}

// A report is the exit code as one byte, then the reason. A successful execve() closes the pipe without one.
[[noreturn]] void report_and_exit(const descriptor& report, const answer& why) {
  const auto text = static_cast<char>(why.is) + why.reason.substr(0, PIPE_BUF - 1);
  [[maybe_unused]] const auto written = ::write(report.get(), text.data(), text.size());
  ::_exit(1);
}

answer read_report(const descriptor& report) {
  std::array<char, PIPE_BUF> text{};
  const auto size = ::read(report.get(), text.data(), text.size());
  if (size <= 0) return {};
  return {static_cast<code>(text[0]), std::string(text.data() + 1, static_cast<std::size_t>(size) - 1)};
}

result<void> record_self_and_parent(const record& to) {
  const auto parent = agents::stat_of(::getppid()), self = agents::stat_of(::getpid());
  if (!parent || !*parent || !self || !*self || (*parent)->program != supervisor_name)
    return failure("cannot find the new processes in /proc");
  return to.write(processes{**parent, **self});
}

[[noreturn]] void become_program(const launch& how, const record& to, const descriptor& out, const descriptor& report) {
  if (const auto written = record_self_and_parent(to); !written)
    report_and_exit(report, {code::generic, written.error().text});
  ::setpgid(0, 0); // a script's `kill 0` must not reach the supervisor
  ::dup2(out.get(), STDOUT_FILENO);
  ::dup2(out.get(), STDERR_FILENO);
  for (int number = 1; number < NSIG; ++number) std::signal(number, SIG_DFL);
  sigset_t none{};
  sigemptyset(&none);
  ::sigprocmask(SIG_SETMASK, &none, nullptr);
  report_and_exit(report, execute(how));
}

// Signals stay blocked, so that a SIGTERM to the whole cgroup loses none of the program's last output. Returns a
// descriptor that is readable when a child has ended.
descriptor detach() {
  sigset_t all{}, child_ended{};
  sigfillset(&all);
  sigemptyset(&child_ended);
  sigaddset(&child_ended, SIGCHLD);
  ::sigprocmask(SIG_SETMASK, &all, nullptr);
  std::signal(SIGCHLD, SIG_DFL);
  ::setpgid(0, 0);
  ::prctl(PR_SET_NAME, supervisor_name);
  const descriptor null{::open("/dev/null", O_RDWR | O_CLOEXEC)};
  for (const int stream : {STDIN_FILENO, STDOUT_FILENO, STDERR_FILENO}) ::dup2(null.get(), stream);
  if (!null || ::chdir("/") != 0 || ::prctl(PR_SET_CHILD_SUBREAPER, 1) != 0) return {};
  return descriptor{::signalfd(-1, &child_ended, SFD_CLOEXEC | SFD_NONBLOCK)};
}

class relay {
public:
  relay(const supervision& job, const record& to, pid_t program, descriptor pipe)
    : record_(to)
    , program_(program)
    , pipe_(std::move(pipe))
    , journal_(job.resource)
    , output_(journal_, job.secrets) {}

  void run(const descriptor& child_ended) {
    for (bool has_children = true; has_children;) {
      std::array events{pollfd{pipe_.get(), POLLIN, 0}, pollfd{child_ended.get(), POLLIN, 0}};
      ::poll(events.data(), events.size(), -1);
      if (events[0].revents != 0 && read_some() == 0) pipe_ = {};
      signalfd_siginfo ignored{};
      if (events[1].revents != 0 && ::read(child_ended.get(), &ignored, sizeof ignored) > 0) has_children = reap();
    }
    drain();
  }

private:
  ssize_t read_some() {
    const auto size = ::read(pipe_.get(), buffer_.data(), buffer_.size());
    if (size > 0) output_.add({buffer_.data(), static_cast<std::size_t>(size)}, agent_call::monotonic_now());
    return size;
  }

  // Only what is in the pipe now: a child of the program may go on writing.
  void drain() {
    int waiting = 0;
    ::ioctl(pipe_.get(), FIONREAD, &waiting);
    for (ssize_t left = waiting, size = 1; left > 0 && size > 0; left -= size) size = read_some();
    output_.end_line(agent_call::monotonic_now());
  }

  // Returns whether a child is left.
  bool reap() {
    int status = 0;
    pid_t ended = 0;
    while ((ended = ::waitpid(-1, &status, WNOHANG)) > 0) {
      if (ended != program_) continue;
      program_ = 0;
      drain();
      const auto written = record_.write(program_exit{status, output_.last_lines()});
      journal_.write_warning("troupe: the program " + exit_description(status));
      if (!written) journal_.write_warning("troupe: " + written.error().text);
    }
    return ended == 0;
  }

  const record& record_;
  pid_t program_;
  descriptor pipe_;
  journal journal_;
  output output_;
  std::array<char, 64 * 1024> buffer_{};
};

[[noreturn]] void supervise(const supervision& job, const record& to, descriptor report) {
  const auto child_ended = detach();
  auto out = open_pipe();
  // Programs such as nginx open /dev/stderr again, which needs access to the pipe.
  if (job.how.switches_user) [[maybe_unused]]
    const int failed = ::fchown(out.writing.get(), job.how.runs_as.user, job.how.runs_as.group);
  const pid_t program = child_ended && out.writing ? ::fork() : -1;
  if (program < 0) report_and_exit(report, system_failure());
  if (program == 0) become_program(job.how, to, out.writing, report);
  report = {};
  out.writing = {};
  relay(job, to, program, std::move(out.reading)).run(child_ended);
  ::_exit(0);
}

} // namespace supervisor_detail

answer start_supervised(const supervision& job, const record& to) {
  using namespace supervisor_detail;
  auto report = open_pipe();
  const pid_t supervisor = report.writing ? ::fork() : -1;
  if (supervisor < 0) return system_failure();
  if (supervisor == 0) {
    report.reading = {};
    supervise(job, to, std::move(report.writing));
  }
  report.writing = {};
  auto launched = read_report(report.reading);
  // The daemon counts a failed start as harmless only if no process is left.
  if (launched.is != code::success) ::waitpid(supervisor, nullptr, 0);
  return launched;
}

std::string exit_description(int wait_status) {
  if (WIFEXITED(wait_status)) return fmt::format("exited with status {}", WEXITSTATUS(wait_status));
  return fmt::format("was killed by signal {} ({})", WTERMSIG(wait_status), ::strsignal(WTERMSIG(wait_status)));
}

} // namespace troupe::run_command
