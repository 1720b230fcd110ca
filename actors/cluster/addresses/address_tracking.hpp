// The conditions of addresses, and the results that nodes have reported for them (messages/address/tracking.hpp).
#pragma once

#include "actors/cluster/state.hpp"

#include <algorithm>
#include <optional>
#include <vector>

namespace troupe::cluster {

struct address_condition {
  address::condition_id id{};
  std::optional<config::virtual_ip> link{}; // set: the interface of this address must have carrier
  config::track track{};                    // otherwise
  bool foreign = false; // of an agent such as IPaddr2: it leads to findings, and never affects the placement

  [[nodiscard]] bool is_check() const { return !link && track.interface.empty(); } // a process tests it
  [[nodiscard]] bool applies_to(const node_name& node) const {
    return track.nodes.empty() || std::ranges::count(track.nodes, node) > 0;
  }
};

// The address's own link comes first. Empty for a resource that is not an address.
[[nodiscard]] std::vector<address_condition> conditions_of(const config::resource& r);

// The resources that have conditions.
[[nodiscard]] std::vector<const config::resource*> tracked_resources(const config::cluster& c);
// Those that the node tests: all but the ones that the configuration never allows there.
[[nodiscard]] std::vector<const config::resource*> tracked_on(const config::cluster& c, const node_name& node);

// nullptr: the node has not reported on it.
[[nodiscard]] const address::condition_result* result_of(const state& s, const node_name& node,
                                                         address::condition_id id);

// A condition without a weight has failed there, or the node is cut off from the network of the address. Clients would
// get no service at that address.
[[nodiscard]] bool is_unfit(const state& s, const resource_name& resource, const node_name& node);

} // namespace troupe::cluster
