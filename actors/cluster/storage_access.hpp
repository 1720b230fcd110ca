// Where a node stands with the devices that shut nodes out of a storage (level 8, docs/SAFETY.md, "A storage").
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
// The record is the attribute config::storage_attribute of the node. Only the kernel writes it (rules_storage.cpp).
#pragma once

#include "actors/cluster/state.hpp"
#include "messages/config/storage_fencing.hpp"

namespace troupe::cluster {

enum class access : std::uint8_t {
  needless, // no such device has it among its targets
  unasked,  // on this start of its machine, with these devices
  asked,    // its first `on` may be under way
  early,    // so it is, while an `off` for its earlier boot may still land [K7]: it has to be done again
  again,    // another `on` is due, or under way
  failed,   // the last one did; more follow
  in,
  doubted, // an attempt was to shut it out, and nothing was freed by that
  out,     // what it held was freed
};

struct storage_access {
  access is = access::needless;
  std::string devices{}; // their fingerprint, when it last asked
  log_index attempt{};   // doubted, out: the newest one that was to shut it out
  std::string note{};    // failed: why
  bool operator==(const storage_access&) const = default;
};

attribute_key storage_key(const node_name& node);
bool is_storage_key(const attribute_key& key);
attribute record_of_access(const member& m, const storage_access& a);
// As the record has it, for whichever boot; nullopt: it is none.
std::optional<storage_access> recorded_access(const attribute& noted);

// `noted`: nullptr where there is none.
storage_access access_of(const config::cluster& c, const node_name& node, const member& m, const attribute* noted);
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
refusal check_storage_word(const state& s, const command::provenance& from, const command::attribute_item& item);
void take_storage_word(transaction& t, const command::attribute_item& item);
void doubt_access(transaction& t, const command::fence_attempt& opened);
refusal check_storage(const state& s, const command::fence_proof& c); // beside what every device's proof needs
void shut_out(transaction& t, const node_name& node);
} // namespace rules

} // namespace troupe::cluster
