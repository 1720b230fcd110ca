#include "tools/client/child_process.hpp"

#include "messages/types/assert.hpp"

#include <array>
#include <cerrno>
#include <cstring>
#include <spawn.h>
#include <sys/wait.h>

namespace troupe::cli {

namespace child_process_detail {

std::vector<char*> pointers(std::vector<std::string>& texts) {
  std::vector<char*> out;
  for (auto& text : texts) out.push_back(text.data());
  out.push_back(nullptr);
  return out;
}

// The input is written before the child exists, so the write must not block.
result<agents::descriptor> pipe_with(const std::string& input) {
  auto ends = make_pipe();
  if (!ends) return std::unexpected(ends.error());
  if (::fcntl(ends->writer.get(), F_SETFL, O_NONBLOCK) != 0) return failure(std::strerror(errno));
  if (::write(ends->writer.get(), input.data(), input.size()) != static_cast<ssize_t>(input.size()))
    return failure("the input is too large");
  return std::move(ends->reader);
}

// Returns 0 or an error number.
int redirect(posix_spawn_file_actions_t& files, int source, int stream) {
  if (source == spawn_options::inherit) return 0;
  if (source == spawn_options::discard)
    return ::posix_spawn_file_actions_addopen(&files, stream, "/dev/null", O_WRONLY, 0);
  return ::posix_spawn_file_actions_adddup2(&files, source, stream);
}

} // namespace child_process_detail

result<pipe_ends> make_pipe() {
  std::array<int, 2> numbers{};
  if (::pipe2(numbers.data(), O_CLOEXEC) != 0) return failure(std::strerror(errno));
  pipe_ends ends{agents::descriptor(numbers[0]), agents::descriptor(numbers[1])};
  if (!ends.reader || !ends.writer) return failure(std::strerror(errno));
  return ends;
}

result<pid_t> spawn_child(spawn_options options) {
  using namespace child_process_detail;
  TROUPE_ASSERT(!options.arguments.empty(), "a child process has no name");
  auto input = options.input ? pipe_with(*options.input) : result<agents::descriptor>();
  if (!input) return std::unexpected(input.error());
  const auto& program = options.program.empty() ? options.arguments.front() : options.program;
  auto arguments = pointers(options.arguments);
  auto environment = options.environment ? pointers(*options.environment) : std::vector<char*>();

  posix_spawn_file_actions_t files;
  posix_spawnattr_t attributes;
  ::posix_spawn_file_actions_init(&files);
  ::posix_spawnattr_init(&attributes);
  int code = redirect(files, options.input ? input->get() : spawn_options::inherit, STDIN_FILENO);
  if (code == 0) code = redirect(files, options.output, STDOUT_FILENO);
  if (code == 0) code = redirect(files, options.errors, STDERR_FILENO);
  if (code == 0 && options.own_group) code = ::posix_spawnattr_setflags(&attributes, POSIX_SPAWN_SETPGROUP);
  if (code == 0 && options.own_session) code = ::posix_spawnattr_setflags(&attributes, POSIX_SPAWN_SETSID);
  pid_t child = 0;
  if (code == 0)
    code = ::posix_spawn(&child, program.c_str(), &files, &attributes, arguments.data(),
                         options.environment ? environment.data() : environ);
  ::posix_spawn_file_actions_destroy(&files);
  ::posix_spawnattr_destroy(&attributes);
  if (code != 0) return failure(std::strerror(code));
  return child;
}

child_exit wait_for_exit(pid_t child) {
  TROUPE_ASSERT(child > 0, "waitpid() would wait for any child");
  int status = 0;
  while (::waitpid(child, &status, 0) < 0)
    if (errno != EINTR) return {std::nullopt, std::strerror(errno)};
  if (!WIFEXITED(status)) return {std::nullopt, "killed by signal " + std::to_string(WTERMSIG(status))};
  return {WEXITSTATUS(status), "exit status " + std::to_string(WEXITSTATUS(status))};
}

} // namespace troupe::cli
