// Where a node stands with the devices that shut nodes out of a storage (level 8,
// docs/internals/safety-fencing.md#storage-fencing).
//
//   unasked -> asked -> in -> doubted -> out        a boot that is out stays so
//                |  ^           |
//                v  +-- again <-+
//              failed
//
// A node lets itself in: it asks in the log, calls `on`, and says how that went. Only while the log says that no `on`
// of it can be under way (in, doubted, out) does "off" prove anything. The proof frees what accepts `storage` by name,
// and says nothing of the machine: it stays lost, everything else there waits, and no vote hangs on it.
//
// Only the kernel writes the storage_record (rules_storage.cpp).
#pragma once

#include "actors/cluster/state.hpp"
#include "messages/config/storage_fencing.hpp"

namespace troupe::cluster {

// `noted`: nullptr where there is none.
storage_access access_of(const config::cluster& c, const node_name& node, const member& m, const storage_record* noted);
storage_access access_of(const state& s, const node_name& node);

// Nothing is looked for there yet: an agent that cannot reach its disk might say anything.
bool probes_wait(access a);
// It accepts `storage`, as it is configured now, and may neither start nor be promoted there before the node is let in.
bool waits_for_storage(const state& s, const resource_name& resource, const node_name& node);

// What the proof would free: of a lost node all that accepts it, also what was not yet looked for; of one that can be
// asked only what it could not stop.
struct behind_storage {
  std::vector<holder_key> holders;
  std::vector<resource_name> unseen;
  [[nodiscard]] bool empty() const { return holders.empty() && unseen.empty(); }
};
behind_storage freed_by_storage(const state& s, const node_name& node);
// It was let in by the devices as they are configured now, and calls `on` no more.
bool can_be_shut_out(const state& s, const node_name& node);
// So it is, and something would be free then.
bool worth_shutting_out(const state& s, const node_name& node);
// This attempt is also to shut the node out.
bool is_to_shut_out(const state& s, const node_name& node, log_index attempt);

namespace rules {
void doubt_access(transaction& t, const command::fence_attempt& opened);
refusal check_storage(const state& s, const command::fence_proof& c); // beside what every device's proof needs
void shut_out(transaction& t, const node_name& node);
} // namespace rules

} // namespace troupe::cluster
