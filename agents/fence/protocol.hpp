// The fence-agents protocol (FenceAgentAPI.md of the fence-agents project): parameters as `key=value` lines on standard
// input, the answer as an exit code.
//
// Status is 0 for on and 2 for off; but 2 is also what agents (and Python's own argument parser) end with when they did
// not understand their parameters, and "off" is a proof of death. So 2 counts only if standard output says OFF too, as
// the project's library always does ("Status: OFF").
#pragma once

#include "agents/environment.hpp"
#include "agents/metadata.hpp"
#include "agents/processes.hpp"
#include "conf/own_agent.hpp"
#include "messages/config/config.hpp"
#include "messages/types/result.hpp"

#include <set>
#include <string>
#include <vector>

namespace troupe::agents::fence {

struct installation {
  std::vector<std::string> folders{"/usr/sbin"}; // the first that has it
  variable_map variables{};                      // [environment] of node.toml
  std::string sbd_disks{}; // of this machine's own sbd daemon; empty: it has none
};
// The agent that belongs to us; its program lies beside ours, or in libexec/troupe (tools/fence_sbd).
inline constexpr std::string_view own_agent = conf::own_fence_agent;
// The paths at which the agent's program, "fence_ipmilan", may be, in this order. The node tries them by starting them:
// what a file system says beforehand may have changed by then, and the simulator's machines have none.
result<std::vector<std::string>> candidates(const installation& where, const std::string& agent);
// The first of them that is there; or where it was looked for. For checks of a configuration.
result<std::string> find(const installation& where, const std::string& agent);

enum class action : std::uint8_t { on, off, reboot, status, monitor, list, metadata };
std::string_view name_of(action a);

struct call_of {
  std::string program; // its path
  action what = action::status;
  std::string node; // its name in the cluster
  std::string plug; // what the device calls it, see plugs_of()
  config::parameters params;
  const agents::metadata* described = nullptr; // what the agent says of itself, if that is known
  duration timeout{};
  duration grace{};
};
// Fails for a value that does not fit in a line. monitor, list and metadata are sent without a target. Parameters go
// under the names that the agent has for them, also if the configuration uses older ones.
result<command> call(const installation& where, const call_of& c);

// --- the target ---
// How the agent calls it: "plug", of older ones "port", else "uuid" or "nodename"; and other names of the same.
struct target_names {
  std::string name;
  std::set<std::string> others;

  // Those of an operator's parameters that name a machine, the one that counts first.
  [[nodiscard]] std::vector<std::string> given_in(const config::parameters& params) const;
  bool nodename_is_other = false; // the agent knows another thing by that name, as fence_pve its host
};
target_names target_names_of(const agents::metadata* described);
// What the device calls a node, for every action: its entry in `plugs`; else what `params` say, if the device has no
// other target; else the node's name. Several are separated by commas (or by the parameter plug_separator), one for
// each power supply: the node is off when all of them are.
std::vector<std::string> plugs_of(const config::fence_device& d, const node_name& target,
                                  const agents::metadata* described);
// The error, preceded by the address of the device if it has one.
std::string with_address(const config::parameters& params, const std::string& error);
// What a configuration need not give, because we do.
std::set<std::string> supplied_parameters();

// --- how long a call takes ---
inline constexpr duration longest_asked = std::chrono::minutes{5};
struct call_times {
  duration call{};  // what the agent itself waits at most: for a login, an answer and the power; at most longest_asked
  duration delay{}; // that it lets pass before it switches off, on top of that; at most longest_asked
};
// By the configuration, else by the agent's own defaults.
call_times times_of(const config::parameters& params, const agents::metadata* described);

enum class power : std::uint8_t { on, off, unknown };
struct power_read {
  power is = power::unknown;
  std::string why; // it is unknown
};
power_read read_status(const outcome& how);

// Empty: the call did what it was to do. Else why not, one sentence.
std::string failure_of(const outcome& how);

} // namespace troupe::agents::fence
