// Whether a resource serves, and whether it is meant to. Pure readings of the state.
#pragma once

#include "actors/cluster/addresses/address_tracking.hpp"

namespace troupe::cluster::outage_rules {

// Only a promoted instance counts.
[[nodiscard]] bool needs_primary(const state& s, const resource_name& resource);

// As far as its agent and its node tell. An address also needs its conditions.
[[nodiscard]] bool serves(const state& s, const holder_key& key, const holder& h, const outages::availability& before);

// The link and the tracks without a weight. Empty for a resource that is not an address.
[[nodiscard]] std::vector<address_condition> vital_conditions(const state& s, const resource_name& resource);
// One of these that has passed before, and whose last test on this node has failed after it reached `fall`.
[[nodiscard]] const address::condition_result* failed_condition(const state& s, const outages::availability& a,
                                                                const node_name& node);

// A clone whose instance on this node has failed, and that the resource must run with.
[[nodiscard]] std::optional<resource_name> failed_companion(const state& s, const resource_name& resource,
                                                            const node_name& node);
// The resources that must run with an instance of this one, if it is a clone.
[[nodiscard]] std::vector<resource_name> companions_of(const state& s, const resource_name& clone);

// False if an operator, the configuration or a ticket stops the resource or something that it depends on. A stop by a
// failure policy or a shutdown lock is an outage.
[[nodiscard]] bool is_wanted(const state& s, const resource_name& resource);

struct relatives {
  std::set<resource_name> dependencies; // including the resource itself
  std::set<resource_name> all;          // also what can make the resource move
};
[[nodiscard]] relatives relatives_of(const state& s, const resource_name& resource);

[[nodiscard]] bool has_failed(const holder& h);

} // namespace troupe::cluster::outage_rules
