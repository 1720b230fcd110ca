// Tells operators why a resource cannot run, and which running instances break a rule.
#pragma once

#include "actors/scheduler/native/place_cluster.hpp"

#include <string>

namespace troupe::scheduler {

inline constexpr std::size_t max_conflicts = 8;    // in one answer
inline constexpr std::size_t max_rules_named = 24; // of one conflict

// The resource cannot take the role while all of these hold. Without any one of them, the others would allow it.
struct conflict {
  resource_name resource;
  config::role role = config::role::started;
  std::vector<std::string> rules{};
  bool is_expected = false; // a resource is stopped on request, or its agent has set no promotion score yet
};

// Of the first resources that should run or be promoted, and cannot. `placed` is the result of
// place_cluster(s, how). `among` is empty for all.
[[nodiscard]] std::vector<conflict> find_conflicts(const cluster::state& s, const placement_result& placed, outlook how,
                                                   const std::vector<resource_name>& among = {});

// The conflicts that remain when all nodes are online, all tickets are granted, and all conditions that can change are
// favourable. Empty for a configuration that is too large to check quickly.
[[nodiscard]] std::vector<conflict> conflicts_in_configuration(const config::cluster& c);

// The resource could take the role after these moves, which the cluster does not make by itself.
struct offer {
  struct move {
    std::string subject; // a resource or group
    node_name from, to;
    bool is_primary = false;
    bool needs_ban = false; // `troupe move` does not outweigh a score of infinity
  };
  resource_name resource;
  config::role role = config::role::started;
  std::vector<move> moves{}; // the first is possible without the others
};
// For at most `max_conflicts` resources. `placed` is the result of place_cluster(s). `among` is empty for all.
[[nodiscard]] std::vector<offer> find_offers(const cluster::state& s, const placement_result& placed,
                                             const std::vector<resource_name>& among = {});

struct broken_rule {
  resource_name resource;
  node_name node;
  std::string rule;
};
// The colocations and capacities that running instances break, and that the scheduler leaves broken.
[[nodiscard]] std::vector<broken_rule> broken_rules(const cluster::state& s);

} // namespace troupe::scheduler
