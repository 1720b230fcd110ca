// What the loss of something would mean for the services: out of the daemon's own plan for it, and the times that this
// cluster is known to take. Nothing here decides where a service goes. Pure.
#pragma once

#include "tools/client/views/forecast/agent_times.hpp"
#include "tools/client/views/forecast/rehearsal.hpp"

#include <nlohmann/json.hpp>

#include <string>
#include <vector>

namespace troupe::cli {

using console::fate;

struct service_fate {
  resource_name service;
  fate is{};
  std::vector<node_name> to{}; // where it runs then
  length_of_time away{};       // of one that moves or restarts
  bool operator==(const service_fate&) const = default;
};

enum class lost_thing : std::uint8_t { node, pair, device, network, site };

struct loss {
  lost_thing kind{};
  std::string name;                   // "n1", "n1 and n2", "power"
  std::vector<service_fate> harmed{}; // the worst first
  std::size_t unharmed = 0;
  std::string why{};                // one sentence, where the services alone do not tell it
  std::vector<node_name> waiting{}; // of a device: nodes whose loss would wait for an operator without it
  std::string not_rehearsed{};      // why not; then there is nothing else
  std::optional<console::failover_obstacle> obstacle{};
  std::string remedy{};
  std::vector<console::conflict_line> conflicts{}; // of the resources that stay down
  bool resets = false;                             // of an SBD device: the loss of one disk resets its targets
};

std::size_t count_of(const loss& l, fate f);
bool is_single(const loss& l); // a device matters only with a lost node, unless it resets nodes
length_of_time longest_away(const loss& l);

// Adds the times to a plan that was asked for with_effects.
loss judge_loss(lost_thing kind, std::string name, const config::cluster& c, const console::plan_answer& planned,
                const agent_times& times);

// Without a device: the loss of each of its targets as it would be then, and as it is with it.
struct target_loss {
  node_name target;
  loss with, without;
};
loss judge_device(const device_name& device, const std::vector<target_loss>& targets);

// The n-th addresses of all nodes are one network (docs/reference/cluster-toml.md).
struct network {
  std::string name;                     // "1 (10.0.0.1)"
  std::vector<node_name> only_here{};   // nodes that have no other working network
  std::vector<node_name> unreachable{}; // on this network now
};
std::vector<network> networks_of(const config::cluster& c, const std::vector<console::dead_address>& dead = {});

// None: there are several, or none.
const loss* only_network(const std::vector<loss>& all);

// Of what an operator should mend first; devices, and then pairs, count only where every single loss is borne. The only
// network does not count: it would always win, and is no news. None: nothing else is harmed.
const loss* weakest(const std::vector<loss>& all);

// A rehearsal for people and for programs.
std::string rehearsal_text(const std::vector<loss>& all);
nlohmann::ordered_json rehearsal_json(const std::vector<loss>& all);

// No single loss, of a node, a device or a network, leaves a service down.
bool bears_each_loss(const std::vector<loss>& all);

} // namespace troupe::cli
