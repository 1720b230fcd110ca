#include "tools/postgresql/programs.hpp"

#include "agents/environment.hpp"

#include <array>
#include <csignal>
#include <cstring>
#include <fcntl.h>
#include <memory>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

namespace troupe::postgresql {

static int checked(int result, const std::string& what) {
  if (result < 0) throw fault("cannot " + what + ": " + std::strerror(errno));
  return result;
}

static void redirect_output(int output) {
  ::dup2(::open("/dev/null", O_RDONLY | O_CLOEXEC), STDIN_FILENO);
  ::dup2(output, STDOUT_FILENO);
  ::dup2(output, STDERR_FILENO);
}

[[noreturn]] static void execute(command_line command, int output) {
  redirect_output(output);
  std::vector<char*> arguments;
  for (auto& each : command) arguments.push_back(each.data());
  arguments.push_back(nullptr);
  std::string path = std::string("PATH=") + agents::default_path, language = "LANG=C.UTF-8";
  const std::array<char*, 3> variables{path.data(), language.data(), nullptr};
  ::execvpe(arguments[0], arguments.data(), variables.data());
  ::perror(arguments[0]);
  ::_exit(127);
}

std::string run_program(const command_line& command, const std::function<void(const std::string&)>& on_line) {
  std::array<int, 2> ends{};
  checked(::pipe2(ends.data(), O_CLOEXEC), "make a pipe");
  const int child = checked(::fork(), "run " + command[0]);
  if (child == 0) {
    ::prctl(PR_SET_PDEATHSIG, SIGKILL);
    execute(command, ends[1]);
  }
  ::close(ends[1]);
  const std::unique_ptr<FILE, int (*)(FILE*)> output(::fdopen(ends[0], "r"), ::fclose);
  std::string last, first_error;
  int status = 0;
  try {
    for (std::array<char, 1024> line{}; std::fgets(line.data(), line.size(), output.get()) != nullptr;) {
      last.assign(line.data(), std::strcspn(line.data(), "\n"));
      if (first_error.empty() && (last.contains("error: ") || last.contains("FATAL: "))) first_error = last;
      if (on_line) on_line(last);
    }
  } catch (...) {
    ::kill(child, SIGKILL);
    ::waitpid(child, &status, 0);
    throw;
  }
  ::waitpid(child, &status, 0);
  if (status == 0) return last;
  throw fault(!first_error.empty() ? first_error : fs::path(command[0]).filename().string() + " has failed: " + last);
}

std::string configured_value(const settings& set, const std::string& name) {
  return run_program(
      {set.bindir / "postgres", "-C", name, "-D", set.config, "-c", "data_directory=" + set.data.string()});
}

int launch_program(const command_line& command, const fs::path& output) {
  const int file =
      checked(::open(output.c_str(), O_WRONLY | O_CREAT | O_APPEND | O_CLOEXEC, 0600), "open " + output.string());
  const int child = checked(::fork(), "run " + command[0]);
  if (child == 0) {
    ::setsid();
    execute(command, file);
  }
  ::close(file);
  return child;
}

int run_in_background(const std::function<void()>& work) {
  std::fflush(nullptr);
  const int child = checked(::fork(), "start a process");
  if (child != 0) return child;
  ::setsid();
  redirect_output(::open("/dev/null", O_WRONLY | O_CLOEXEC));
  try {
    work();
  } catch (...) {
    ::_exit(1);
  }
  ::_exit(0);
}

} // namespace troupe::postgresql
