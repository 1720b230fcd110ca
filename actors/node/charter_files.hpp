// Three small files in the data folder, made durable before anything that rests on them is said.
//
// "genesis": which cluster this node belongs to; it never changes. "reservation": the journal id that was promised to the
// initiator of a cluster. It is consumed when the journal begins, before the replica says its first word: a journal that
// is lost later must not come back under the same id, since what it promised is lost with it.
// "members": the nodes that may connect (peer_list.hpp). Without it, the node counts as one that has not joined yet.
//
// All begin with the digest of the rest. A damaged genesis is as good as none: the node asks its seeds again, since it
// is the same everywhere. A damaged reservation is none: the journal then begins under an id that nobody counts on.
#pragma once

#include "actors/address/local_status.hpp"
#include "actors/env/disk.hpp"
#include "actors/node/peer_list.hpp"
#include "messages/command/genesis.hpp"

#include <optional>

namespace troupe::node {

inline const std::string genesis_file = "genesis";
inline const std::string reservation_file = "reservation";
inline const std::string members_file = "members";
inline const std::string overrides_file = "stand-in";

env::disk_request read_charter();
struct charter_on_disk {
  std::optional<genesis> formed;
  std::optional<journal_id> reserved;
  std::optional<saved_members> members; // only those of `formed`
  std::string damage; // what was there and could not be used; empty: nothing
};
// The answer is read_charter()'s.
charter_on_disk parse_charter(const env::disk_answer& answer);

env::disk_request write_genesis(const genesis& g, const std::string& file = genesis_file);
// Writes the same genesis with a level that no daemon supports, so that older daemons refuse to start with this folder.
// parse_charter() restores the level.
env::disk_request shut_out_older_daemons(genesis g);
env::disk_request write_reservation(journal_id journal);
env::disk_request write_members(const saved_members& members);

// The overrides of `troupe address stand-in` have a file of the same form. nullopt: it is damaged.
env::disk_request write_overrides(const address::stand_in_overrides& overrides);
std::optional<address::stand_in_overrides> parse_overrides(const byte_buffer& whole);

} // namespace troupe::node
