// What a node knows that the log does not say, or not yet. `status`, `why` and `plan` all answer from the state as it
// is corrected by that, so that none of them speaks of what is long over as if it were so. Pure.
#pragma once

#include "actors/address/own_addresses.hpp"
#include "actors/cluster/changes.hpp"
#include "transport/endpoint.hpp"

#include <set>
#include <string>
#include <utility>
#include <vector>

namespace troupe::console {

// What this node has stopped by itself, as it is alone, does not run here, though nobody could write that into the log.
struct stopped_here {
  std::vector<std::pair<resource_name, std::uint32_t>> instances; // with their ordinals
  std::string why;                                                // it is alone
};
std::string stopped_text(const resource_name& resource, const node_name& self, const std::string& why);

struct own_knowledge {
  node_name self;
  bool unled = false; // no leader is heard
  // Nobody has heard these since the cluster came back as a whole. The log has them as they were before, until a leader
  // has waited boot-grace for them.
  std::vector<node_name> unheard;
  stopped_here stopped;
  std::vector<node_name> stalled{};
  std::vector<node_name> learners{};
  std::vector<device_name> failing_devices{}; // by this node's own checks
  std::vector<std::pair<device_name, node_name>> failing_targets{};
  std::vector<std::pair<node_name, transport::endpoint>> unreachable{}; // addresses of online peers
  duration unled_for{};
  std::set<node_name> answering{}; // peers whose datagrams arrive
  address::own_addresses addresses{};
  std::vector<std::pair<resource_name, std::uint32_t>> failing{}; // instances on this node, by their monitors
};

// Those of `unheard` that the log takes for joined.
std::vector<node_name> awaited(const cluster::state& s, const own_knowledge& known);
inline constexpr const char* unheard_since_return = "no contact since the cluster restarted";
std::string awaited_text(const cluster::state& s);

// Adds this node's addresses to `stopped`, if it has been without quorum for the length of its lease and reaches too
// few voters to renew it.
own_knowledge with_lapsed_addresses(const cluster::state& s, own_knowledge known);

// The held addresses whose lease may have run out for lack of quorum, and the instances on this node whose failure
// cannot be logged without quorum.
std::vector<cluster::holder_key> doubted_holders(const cluster::state& s, const own_knowledge& known);

// Without what was stopped here.
cluster::state_ptr without_stopped(cluster::state_ptr s, const own_knowledge& known);
// And who is awaited is under suspicion, with all that it held unknown. So is each of doubted_holders().
cluster::state_ptr as_known_here(cluster::state_ptr s, const own_knowledge& known);

} // namespace troupe::console
