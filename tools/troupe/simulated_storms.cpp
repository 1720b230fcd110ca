#include "tools/troupe/simulated_storms.hpp"

#include "conf/cluster/cluster_writer.hpp"
#include "conf/file.hpp"
#include "tools/client/child_process.hpp"

#include <filesystem>
#include <fstream>
#include <sys/mman.h>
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
    return failure("cannot pass the configuration to the simulator");
  std::vector<std::string> words{simulator, "storms", given.path, "--count", std::to_string(count)};
  if (json) words.emplace_back("--json");
  add_times(words, c, times);
  auto ended = spawn_child({.arguments = std::move(words), .output = output.descriptor}).transform(wait_for_exit);
  if (!ended) return failure("cannot start " + simulator + ": " + ended.error().text);
  if (!ended->status || *ended->status > 1) return failure(simulator + " failed: " + ended->text);
  auto verdict = conf::read_file(output.path, conf::max_file);
  if (!verdict) return std::unexpected(verdict.error());
  return storms_told{std::move(verdict->text), ended->status == 0};
}

} // namespace troupe::cli
