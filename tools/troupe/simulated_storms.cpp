#include "tools/troupe/simulated_storms.hpp"

#include "conf/cluster/cluster_writer.hpp"
#include "conf/file.hpp"

#include <cerrno>
#include <filesystem>
#include <fstream>
#include <spawn.h>
#include <sys/mman.h>
#include <sys/wait.h>
#include <unistd.h>

namespace troupe::cli {

namespace simulated_storms_detail {

// A file without a name, which children inherit: a configuration has passwords.
class memory_file {
public:
  memory_file() = default;
  memory_file(const memory_file&) = delete;
  memory_file& operator=(const memory_file&) = delete;
  ~memory_file() { ::close(descriptor); }

  const int descriptor = ::memfd_create("troupe-storms", 0);
  const std::string path = "/proc/self/fd/" + std::to_string(descriptor);
};

void add_times(std::vector<std::string>& words, const config::cluster& c, const agent_times& times) {
  auto text = [](duration d) { return std::to_string(std::chrono::ceil<std::chrono::milliseconds>(d).count()); };
  for (const auto& r : c.resources)
    if (auto start = times.of(config::action::start, r.name); !start.assumed)
      words.insert(words.end(), {"--start", r.name.text, text(start.is)});
  if (auto proof = times.proved(); !proof.assumed) words.insert(words.end(), {"--fencing", text(proof.is)});
}

// Its exit status; none: it could not be started, or was killed.
std::optional<int> run(std::vector<std::string> words, int output) {
  std::vector<char*> arguments;
  for (auto& word : words) arguments.push_back(word.data());
  arguments.push_back(nullptr);
  posix_spawn_file_actions_t files;
  ::posix_spawn_file_actions_init(&files);
  ::posix_spawn_file_actions_adddup2(&files, output, STDOUT_FILENO);
  pid_t child = 0;
  int failed = ::posix_spawn(&child, arguments[0], &files, nullptr, arguments.data(), environ);
  ::posix_spawn_file_actions_destroy(&files);
  if (failed != 0) return std::nullopt;
  int status = 0;
  while (::waitpid(child, &status, 0) < 0)
    if (errno != EINTR) return std::nullopt;
  return WIFEXITED(status) ? std::optional(WEXITSTATUS(status)) : std::nullopt;
}

} // namespace simulated_storms_detail

result<std::string> find_simulator() {
  std::error_code unknown;
  auto path = std::filesystem::read_symlink("/proc/self/exe", unknown).replace_filename("troupe-sim").string();
  if (::access(path.c_str(), X_OK) == 0) return path;
  return failure("--simulate needs " + path + ": install the package troupe-simulator");
}

result<storms_told> simulate_storms(const std::string& simulator, const config::cluster& c, const agent_times& times,
                                    std::uint64_t count, bool json) {
  using namespace simulated_storms_detail;
  memory_file given, output;
  if (!(std::ofstream(given.path) << conf::toml_text(conf::sections_of(c)) << std::flush))
    return failure("the configuration cannot be handed to the simulator");
  std::vector<std::string> words{simulator, "storms", given.path, "--count", std::to_string(count)};
  if (json) words.emplace_back("--json");
  add_times(words, c, times);
  auto status = run(std::move(words), output.descriptor);
  auto verdict = conf::read_file(output.path, conf::max_file);
  if (!status || *status > 1 || !verdict) return failure(simulator + " has failed");
  return storms_told{std::move(verdict->text), *status == 0};
}

} // namespace troupe::cli
