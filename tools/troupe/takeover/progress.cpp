#include "tools/troupe/takeover/progress.hpp"

#include "actors/env/pacemaker_presence.hpp"
#include "conf/file.hpp"

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include <cerrno>
#include <cstring>
#include <fcntl.h>
#include <fstream>
#include <sys/file.h>
#include <unistd.h>

namespace troupe::cli::takeover {

NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(node_record, name, address, destination, witness, boot, active_units, enabled_units,
                                   node_file, environment)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(failure_ban, resource, node, promoted, expires)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(progress, reached, handback, keep_maintenance, nodes, configuration, cib, merged_cib,
                                   bans)

namespace progress_detail {

std::string record_path(const char* suffix = "") {
  return fmt::format("{}/progress.json{}", state_directory, suffix);
}

void rename_durably(const std::string& from, const std::string& to) {
  const agents::descriptor directory(::open(state_directory, O_RDONLY | O_DIRECTORY | O_CLOEXEC));
  if (::rename(from.c_str(), to.c_str()) != 0 || ::fsync(directory.get()) != 0)
    throw step_failure(fmt::format("cannot write {}: {}", to, std::strerror(errno)));
}

void replace_durably(const std::string& path, const std::string& text) {
  const auto draft = path + ".new";
  ::unlink(draft.c_str());
  rename_durably(must(conf::make_private_file(draft, text)), path);
}

} // namespace progress_detail

agents::descriptor lock_progress() {
  const auto* path = "/run/troupe-takeover-command.lock";
  agents::descriptor file(::open(path, O_RDONLY | O_CREAT | O_CLOEXEC, 0600));
  if (!file) throw step_failure(fmt::format("cannot open {}: {}", path, std::strerror(errno)));
  if (::flock(file.get(), LOCK_EX | LOCK_NB) != 0)
    throw step_failure("another `troupe takeover` is running. Wait until it ends");
  return file;
}

std::optional<progress> load_progress() {
  const auto path = progress_detail::record_path();
  if (::access(path.c_str(), F_OK) != 0 && errno == ENOENT) return std::nullopt;
  try {
    auto record = nlohmann::json::parse(must(conf::read_file(path, 2 * max_script_output)).text);
    // Earlier versions did not write these fields.
    record.emplace("bans", nlohmann::json::array());
    for (auto& node : record.at("nodes")) node.emplace("environment", "");
    return record.get<progress>();
  } catch (const nlohmann::json::exception&) { // its text may quote a password
    throw step_failure(path + " is damaged. Restore it from a backup");
  }
}

void save_progress(const progress& p) {
  using namespace progress_detail;
  // In this order, a crash can leave a needless warning, but no missing one.
  if (!p.has_manager()) replace_durably(env::unfinished_takeover_file, "");
  replace_durably(record_path(), nlohmann::json(p).dump(2));
  if (p.has_manager()) ::unlink(env::unfinished_takeover_file);
}

void archive_progress() {
  using namespace progress_detail;
  rename_durably(record_path(), record_path(".old"));
}

std::optional<host> other_coordinator(const std::string& ssh) {
  std::string name, address;
  if (!(std::ifstream(coordinator_file) >> name >> address)) return std::nullopt;
  auto found = reach(ssh, name, address);
  if (!found) throw step_failure("the takeover's record is on " + found.error().text);
  return *found;
}

} // namespace troupe::cli::takeover
