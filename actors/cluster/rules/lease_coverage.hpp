// Keeps a watchdog lease valid across commands that its node has not read.
//
// A lease covers the holders whose version is at most `seen`. A stop for a node that has just died gives the holder a
// newer version, although the watchdog still guards it. So the kernel advances `seen` over a command if the lease
// covered all guarded holders of the node before it, and the command adds none except by an ordinary start.
//
// This is safe because the node held a guarded resource without interruption, so its watchdog stayed armed. A node that
// executes the start has read it, and then disarms only after it has stopped that resource too. The node may be unaware
// of any other new holder, such as the target of a live migration. Those wait for the node's next lease.
#pragma once

#include "actors/cluster/state.hpp"

#include <map>
#include <vector>

namespace troupe::cluster {

class lease_coverage {
public:
  lease_coverage(const state& before, const command::command& c);
  void carry_over(transaction& t) const; // after the command has taken effect

private:
  std::map<node_name, std::vector<holder_key>> covered_; // sorted; only nodes whose guarded holders were all covered
  std::vector<node_name> outlived_;                      // nodes that accepted a migration after their lease expired
};

} // namespace troupe::cluster
