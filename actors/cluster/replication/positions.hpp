// Which instance of a resource with `promotable.by-position` may be promoted [K10]. The kernel, placement and `status`
// all ask here. See docs/internals/safety-replication.md.
#pragma once

#include "actors/cluster/state.hpp"

namespace troupe::cluster {

// Null without the key.
const replication::sync_set* sync_set_of(const state& s, const resource_name& resource);

// Null if the node has no result.
const replication::position* position_of(const replication::sync_set& set, const node_name& node);
const replication::lag* lag_of(const replication::sync_set& set, const node_name& node);
[[nodiscard]] const replication::copy_state* copy_state_of(const replication::sync_set& set, const node_name& node);
bool is_member(const replication::sync_set& set, const node_name& node);
inline bool is_new(const replication::sync_set& set) {
  return set.promotion == log_index{} && !set.is_invalid;
}

// Whether the node is shown to have every confirmed commit. `max_instances` is the size of the clone.
bool is_complete(const replication::sync_set& set, const node_name& node, std::uint32_t max_instances);
bool is_complete(const state& s, const replication::sync_set& set, const node_name& node);

// It runs, its monitors pass, and its node is online.
bool has_healthy_instance(const state& s, const replication::sync_set& set, const node_name& node);
// The daemon calls `position` on this instance, until it has answered.
bool is_asked(const state& s, const replication::sync_set& set, const node_name& node);
// It is asked, it is a member, and its first result is still to come.
bool is_awaited(const state& s, const replication::sync_set& set, const node_name& node);
// It is complete, or the awaited results can still show that.
bool is_candidate(const state& s, const replication::sync_set& set, const node_name& node);

// Replaces the agent's promotion score. Unset: the instance is not to be promoted.
std::optional<score> score_by_position(const state& s, const replication::sync_set& set, const node_name& node);
// For an instance without that score: "its lag is 17 bytes".
std::string position_obstacle(const replication::sync_set& set, const node_name& node);

} // namespace troupe::cluster
