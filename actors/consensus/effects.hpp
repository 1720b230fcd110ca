// What a replica wants done, in this order. The owner (an actor, or a test) carries effects out one after another and
// feeds back what comes of them; the replica itself touches nothing.
//
// A message that tells of something that must be durable is not among the effects until durable(token) has come back:
// the owner may send whatever it sees.
#pragma once

#include "actors/consensus/journal/record.hpp"
#include "messages/consensus.hpp"

#include <memory>
#include <variant>
#include <vector>

namespace troupe::consensus {

using sync_token = ordinal<struct sync_token_tag>; // rises by one with each persist
using shared_bytes = std::shared_ptr<const byte_buffer>;

struct persist { // append, then sync, then call durable(token); one token after another
  std::vector<journal_record> records;
  sync_token token;
  bool apart = false; // not before all that lies before it is durable, see sync_gate::part()
};
struct send { // may be lost, doubled, late
  node_name to;
  message what;
};
struct apply { // chosen; slots come in order, each once, from the slot after the last one applied or installed
  slot_number slot;
  shared_batch value;
};
struct install_snapshot { // the state after this slot replaces the owner's
  slot_number slot;
  shared_bytes state;
};
struct want_snapshot {}; // too much log is kept: hand in snapshot_made() when convenient; said once until then
struct leading {         // proposals are taken from now on; all that earlier leaders may have chosen has been applied
  ballot number;
};
struct stepped_down {}; // what was proposed and not yet applied may or may not be chosen: only the log will tell
struct leader_known {   // after every change; both empty: nobody leads that we know
  node_name leader;
  node_name via; // who relays its ticks to us; the leader itself when we hear it directly
};
struct vouched_for { // after every change: members that were heard within options.quiet, on the leader's word; sorted
  std::vector<node_name> members;
};
// On the leader, after every change: members that follow with a journal which has no vote, and could have one. Sorted.
struct candidates {
  std::vector<voter> who;
};
// After every change: exactly half of the voters is left, and may decide alone once all others are proved dead
// (replica::proved_dead, with this round). No round: nothing is sought.
struct even_split {
  std::uint64_t round = 0;
  std::vector<node_name> others{};
  instant heard{};     // the last of them
  bool behind = false; // it may be: the others can know of commands as chosen that were only accepted here
  bool daemons_answer = false; // the others are excluded, not silent (peer_progress.hpp)
  bool unopposed = false;      // the others will not fence this half
  bool requested = false;      // an operator has asked to fence the others
  bool backdated = false;      // `heard` is long past, and the others may be in any of their turns
  slot_number chosen{};        // identifies the outage: the log stands still while it lasts
  std::vector<node_name> refuted{}; // have answered after their proof in the previous round
  bool operator==(const even_split&) const = default;
};
// This half leads, and can do nothing but elect itself (replica::propose).
struct half_elects {
  std::vector<voter> voters;
};
using effect = std::variant<persist, send, apply, install_snapshot, want_snapshot, leading, stepped_down, leader_known,
                            vouched_for, candidates, even_split, half_elects>;
using effects = std::vector<effect>;

} // namespace troupe::consensus
