// A cluster.toml on its way to the daemon: read and checked as `troupe check` does, with every fault said.
#pragma once

#include "conf/check.hpp"
#include "conf/conflicts/conflicts.hpp"
#include "messages/config/config.hpp"
#include "tools/troupe/daemon_link.hpp"

#include <optional>
#include <string>

namespace troupe::cli {

// What is wrong, in the file's order, as --json shows it.
nlohmann::ordered_json json_of(const conf::diagnostics& found);

// An error if it is too large for the log: each part may be within its limit, and all of it too much.
void check_size(const std::optional<config::cluster>& c, conf::diagnostics& found);

struct cluster_file {
  std::string path;
  std::optional<config::cluster> cluster; // none: it has errors, or cannot be read
  conf::diagnostics found;                // printed on stderr; see diagnostics_to_show()
  std::optional<std::uint64_t> based_on{}; // the version that `troupe config` made it from
};
// `active_nodes`: see conf/cluster/active_nodes.hpp.
cluster_file read_cluster(const std::string& path, const config::cluster* active_nodes = nullptr);
// Says that a file without a cluster cannot be used, with --json all that was found; an exit status.
int refuse(const talk_options& o, const cluster_file& file);

// Where the daemon looks for agents. Empty if it does not answer.
console::agent_folders daemon_agent_folders(const talk_options& o);

// Checks a text that is to replace the daemon's configuration. If that has all of the errors too, they are only warnings:
// an older version has accepted them, and they must not block other changes.
conf::checked check_replacement(const talk_options& o, const std::string& text, const conf::more_checks& more,
                                const config::cluster* active_nodes = nullptr);

// Appends the conflicts of `c` to `found`. Those that the daemon's configuration already has are only warnings.
std::vector<conf::finding> with_conflicts(std::vector<conf::finding> found, const talk_options& o,
                                          const config::cluster& c, const conf::agent_traits& traits);

// A subcommand that gives the daemon a file.
struct file_options : talk_options {
  std::string file;
  bool no_agents = false;
  bool keep_nodes = false;
  bool changes_active = false; // the command replaces the active configuration
};
// Adds the findings of container_check.hpp, for a configuration that is to replace the daemon's.
std::vector<conf::finding> with_containers(std::vector<conf::finding> found, const file_options& o,
                                           const config::cluster& c);
// The part of `found` that is printed. See request_warnings.hpp.
conf::diagnostics diagnostics_to_show(const file_options& o, const conf::diagnostics& found,
                                      const conf::more_checks& more);
void add_keep_nodes(CLI::App& sub, file_options& o);
void add_no_agents(CLI::App& sub, file_options& o);

// The same, and compared with the agents of this machine, in the folders that its daemon uses: whoever runs the file
// learns of a wrong parameter before it is the cluster's. What is not installed here is named, no more: it need not
// run here.
cluster_file read_to_run(const file_options& o);
// The same of a text that somebody's command has made; faults are placed in `name`, unless that is `generated_text`.
inline constexpr const char* generated_text = "the new configuration";
cluster_file read_text_to_run(const file_options& o, const std::string& name, const std::string& text);

} // namespace troupe::cli
