// The access of a node to shared storage, as storage fence devices control it
// (docs/internals/safety-fencing.md#storage-fencing).
//
//   unasked -> asked -> in -> doubted -> out        a node that is out stays out until it reboots
//                |  ^           |
//                v  +-- again <-+
//              failed
//
// A node unfences itself: it records its intent, calls `on`, and records the result. An "off" proves something only
// while the log shows that no `on` of that node can be running (in, doubted, out). The proof frees the resources that
// accept `storage`. It says nothing about the machine: the node stays lost, its other resources wait, and it keeps its
// vote.
//
// Only the kernel writes the storage_record (rules_storage.cpp).
#pragma once

#include "actors/cluster/state.hpp"
#include "messages/config/storage_fencing.hpp"

namespace troupe::cluster {

// `record` is nullptr if the node has none.
storage_access access_of(const config::cluster& c, const node_name& node, const member& m,
                         const storage_record* record);
storage_access access_of(const state& s, const node_name& node);

// Probes wait for unfencing, because an agent that cannot reach its disk may report any state.
bool probes_wait(access a);
// True if the resource accepts `storage` and the node is not unfenced. It may then neither start nor be promoted there.
bool waits_for_storage(const state& s, const resource_name& resource, const node_name& node);

// The resources that storage fencing would free. On a lost node, these are all that accept `storage`, also unprobed
// ones. On an online node, only those that failed to stop.
struct behind_storage {
  std::vector<holder_key> holders;
  std::vector<resource_name> unprobed;
  [[nodiscard]] bool empty() const { return holders.empty() && unprobed.empty(); }
};
behind_storage freed_by_storage(const state& s, const node_name& node);
// True if the node was unfenced with the current devices, and no longer calls `on`.
bool can_be_shut_out(const state& s, const node_name& node);
// True if the node can be shut out, and that would free a resource.
bool worth_shutting_out(const state& s, const node_name& node);
// True if this fencing attempt includes storage fencing.
bool is_to_shut_out(const state& s, const node_name& node, log_index attempt);

namespace rules {
void doubt_access(transaction& t, const command::fence_attempt& opened);
refusal check_storage(const state& s, const command::fence_proof& c); // in addition to the checks of every proof
void shut_out(transaction& t, const node_name& node);
} // namespace rules

} // namespace troupe::cluster
