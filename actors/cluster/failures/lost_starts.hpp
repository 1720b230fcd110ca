// A node that is lost during a start or a promotion.
//
// The start may have crashed the machine, so the loss counts as a failure of that start. But a crash looks like a power
// cut or a network cut. Such a failure therefore moves and delays the resource, and never leaves it without a node.
#pragma once

#include "actors/cluster/state.hpp"

#include <optional>

namespace troupe::cluster {

inline constexpr std::uint32_t repeated_losses = 2; // one loss may be chance, and must not delay a failover
inline constexpr std::chrono::seconds first_lost_start_pause{30}; // doubles with each further loss
inline constexpr std::chrono::minutes longest_lost_start_pause{30};

// The part of `failures::lost_starts` that belongs to this action, which is a start or a promotion.
std::uint32_t losses_during(const failures& f, config::action action);

// The fail count that is compared with a failure threshold. Lost nodes count only while the resource has the role on
// another node and not on this one.
std::uint32_t threshold_count(const state& s, const failure_key& key, config::role role);

// The cluster time before which the action must not be tried. Unset: it has not lost nodes repeatedly.
std::optional<stamp> lost_start_pause(const state& s, const command::cell& at, config::action action);

// Resources that have lost nodes repeatedly start one at a time on a node, so that the next loss names only one of
// them. Returns the resource for which this action must wait.
std::optional<resource_name> suspect_in_progress(const state& s, const command::cell& at, config::action action);

namespace rules {

// Call it before a proof frees the holder.
void count_lost_start(transaction& t, const holder_key& key);
// Call it when the node joins, after the proof for its previous boot and before its record changes.
void review_lost_starts(transaction& t, const node_name& node, const member& before, bool same_boot);
// Call it when a start or a promotion has succeeded, before its failures are reset.
void clear_lost_starts(transaction& t, const failure_key& key, config::action action);

} // namespace rules

} // namespace troupe::cluster
