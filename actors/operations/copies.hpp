// Counts the working instances of resources, now and at the end of a plan. Pure.
#pragma once

#include "actors/cluster/state.hpp"

#include <map>
#include <set>

namespace troupe::operations {

struct copies {
  std::uint32_t running = 0, promoted = 0;
  std::set<std::pair<node_name, config::role>> places{};
};

class census {
public:
  // The instances that are ready and have no action in progress, except those on `ignored` nodes.
  static census of_present(const cluster::state& s, const std::set<node_name>& ignored = {});
  // A plan assumes that every action succeeds. This leaves out the instances that have failed as successors.
  static census of_plan(const cluster::state& now, const cluster::state& after,
                        const std::set<node_name>& ignored = {});

  [[nodiscard]] const copies& of(const resource_name& resource) const;
  [[nodiscard]] const std::map<resource_name, copies>& all() const { return all_; }

private:
  void add(const cluster::holder_key& key, config::role role);

  std::map<resource_name, copies> all_;
};

bool has_failures(const cluster::state& s, const resource_name& resource);

// The state if all other nodes were online and in service, nothing had failed, and every replica had caught up.
// Bans and moves that expire or belong to an operation have ended.
cluster::state as_if_healthy(cluster::state s, const node_name& except);

} // namespace troupe::operations
