// What the manual says about one address, applied to the simulated machines.
#pragma once

#include "tools/sim/judges/user/situation.hpp"

namespace troupe::sim {

[[nodiscard]] bool is_address(const situation& w, const std::string& resource); // false if it is not configured

// Two nodes that could both vote.
[[nodiscard]] bool is_pair(const config::cluster& c);

// The address is guarded on the node, and the healthy voters can prove the expiry of its lease.
[[nodiscard]] bool lease_can_expire(const situation& w, const std::string& resource, const node_name& node);

// A track, the carrier or the service network fails on the node, or may not have risen yet. False for other resources.
[[nodiscard]] bool may_be_unfit(const situation& w, const config::resource& r, const node_name& node);

// The oldest active fault that rules the node out, and that the node must have noticed by now. Null: there is none.
// The pointer is valid until the next fault.
[[nodiscard]] const world_health::fault_period* noticed_unfitness(const situation& w, const config::resource& r,
                                                                  const node_name& node);
[[nodiscard]] bool affects_all_machines(const config::resource& r, const world_health::fault_period& unfitness);
// The node must have noticed that by `now`.
[[nodiscard]] bool breaks_required_track(const config::resource& r, const world_health::fault_period& unfitness,
                                         const node_name& node, instant now);

// From when the node must know that it has its carrier, and that the required tracks hold. It may be in the future.
[[nodiscard]] instant known_fit_from(const situation& w, const config::resource& r, const node_name& node);
// It has lacked one of them for so long that it must know.
[[nodiscard]] bool is_known_unfit(const situation& w, const config::resource& r, const node_name& node);

} // namespace troupe::sim
