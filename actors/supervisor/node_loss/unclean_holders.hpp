// The instances that may require fencing: those whose stop failed, and those that a fencing has not released.
// The leader asks at every commit, so they are kept up to date from the changes instead of searched among all
// instances.
#pragma once

#include "actors/cluster/changes.hpp"

#include <map>
#include <set>

namespace troupe::supervisor {

class unclean_holders {
public:
  void begin(const cluster::state& s);
  void note(const cluster::state& s, const cluster::delta& changed); // `s` is the state after it
  [[nodiscard]] const std::set<cluster::holder_key>& keys() const { return keys_; }

private:
  [[nodiscard]] bool is_unclean(const cluster::holder_key& key, const cluster::holder& h) const;

  std::set<cluster::holder_key> keys_;
  std::map<node_name, log_index> dead_up_to_; // of the nodes that were ever fenced
};

} // namespace troupe::supervisor
