// Carries the variables, limits and umask that pacemaker.service gives its agents over to Troupe. Runs no program.
//
//   1. While Pacemaker runs, run environment_script() on the node, and keep its output in the node's record.
//   2. Show environment_report() in the dry run. A failure of with_environment() is a blocker.
//   3. Write with_environment() as node.toml, with mode 600: a value may be a password. Run install_limits_script()
//      before trouped starts.
//   4. The handback restores the earlier node.toml, and runs remove_limits_script().
#pragma once

#include "agents/environment.hpp"
#include "messages/types/result.hpp"

#include <vector>

namespace troupe::cli::takeover {

inline constexpr const char* limits_drop_in = "/etc/systemd/system/trouped.service.d/10-takeover.conf";

struct node_environment {
  agents::variable_map variables; // for [environment]; an agent starts with agents::base_environment(variables)
  std::map<std::string, std::string> limits;   // those that are not systemd's default: "LimitNOFILE" -> "4096:8192"
  std::map<std::string, std::string> left_out; // variables that node.toml does not accept, each with the reason
  std::string umask;                           // for `agent-umask`: "026"; empty: unknown
  bool operator==(const node_environment&) const = default;
};

// For sh, as root. Changes nothing. Its output is ASCII, and contains the values in hexadecimal.
std::string environment_script();
// Ignores lines that the script did not print. Empty output, as recorded for a witness, is an empty environment.
result<node_environment> parse_environment(const std::string& output);

// `node_file` with the variables and the umask added. What it already has keeps its value.
result<std::string> with_environment(const std::string& node_file, const node_environment& found);

// For sh, as root. Both can be repeated, and end with a line break.
std::string install_limits_script(const node_environment& found);
std::string remove_limits_script();

// Sentences for the operator, with names but no values of variables. `node_file` is node.toml before the takeover.
struct environment_lines {
  std::vector<std::string> carried; // information
  std::vector<std::string> lost;    // differences from Pacemaker
};
environment_lines environment_report(const std::string& node, const std::string& node_file,
                                     const node_environment& found);

} // namespace troupe::cli::takeover
