#include "tools/troupe/takeover/direct_processes.hpp"

#include "tools/client/child_process.hpp"
#include "tools/client/settle/poll.hpp"

#include <cerrno>
#include <csignal>
#include <cstring>
#include <poll.h>
#include <sys/mman.h>
#include <sys/wait.h>

namespace troupe::cli::takeover {

namespace direct_processes_detail {

constexpr int exit_poll_milliseconds = 10;
constexpr int killed_status = 128 + SIGKILL;

std::string captured(const agents::descriptor& file) {
  std::string text(agents::max_captured_output, '\0');
  text.resize(static_cast<std::size_t>(std::max<ssize_t>(::pread(file.get(), text.data(), text.size(), 0), 0)));
  return text;
}

// The child is not reaped, so its process group can still be signalled.
bool exits_within(pid_t child, duration timeout) {
  for (const auto deadline = settle::clock_now() + timeout;; ::poll(nullptr, 0, exit_poll_milliseconds)) {
    siginfo_t info{};
    if (::waitid(P_PID, static_cast<id_t>(child), &info, WEXITED | WNOHANG | WNOWAIT) != 0 || info.si_pid != 0)
      return true;
    if (settle::clock_now() >= deadline) return false;
  }
}

} // namespace direct_processes_detail

void direct_processes::run(const agents::scope_name&, agents::command call, done on_end) {
  using namespace direct_processes_detail;
  const auto& program = call.arguments.at(0);
  const agents::descriptor output(::memfd_create("output", MFD_CLOEXEC)), errors(::memfd_create("errors", MFD_CLOEXEC));
  if (!output || !errors || ::access(program.c_str(), X_OK) != 0) {
    const int code = errno;
    return on_end(agents::not_started{code, program + ": " + std::strerror(code)});
  }
  std::vector<std::string> environment;
  for (const auto& [name, value] : call.environment) environment.push_back(name + "=" + value);
  const auto child = spawn_child({.arguments = call.arguments,
                                  .environment = std::move(environment),
                                  .input = call.input,
                                  .output = output.get(),
                                  .errors = errors.get(),
                                  .own_group = true});
  if (!child) return on_end(agents::not_started{ENOEXEC, program + ": " + child.error().text});
  const bool timed_out = !exits_within(*child, call.timeout);
  if (timed_out) {
    ::kill(-*child, SIGTERM);
    exits_within(*child, call.grace);
    ::kill(-*child, SIGKILL);
  }
  const auto status = wait_for_exit(*child).status.value_or(killed_status);
  on_end(agents::exited{status, timed_out, captured(output), captured(errors)});
}

} // namespace troupe::cli::takeover
