// What replicas of the log say to each other, as plain values: Multi-Paxos (Lamport, "Paxos Made Simple", 2001; the
// log, the stable leader and the hole filling are its section 3), pre-vote (Ongaro's Raft thesis, 9.6), catch-up.
// actors/consensus gives them their meaning; consensus_codec puts them on the wire.
//
// Who sends is known from the transport (authenticated); `message::sender` adds the journal that the sender votes
// with. A voter is the pair: a node whose journal was wiped is another acceptor, and its voice does not count.
//
// Batches are shared and never changed once made, so that log, message and retransmission hold one copy. Times on the
// wire are ages, not instants: clocks of two nodes have no common zero. An age is a little too young on arrival
// (by the message's flight), which errs on the side of "heard lately".
#pragma once

#include "messages/public_limits.hpp"
#include "messages/types/bytes.hpp"
#include "messages/types/ids.hpp"
#include "messages/types/time.hpp"
#include "messages/types/voter.hpp"

#include <compare>
#include <cstdint>
#include <memory>
#include <optional>
#include <tuple>
#include <variant>
#include <vector>

namespace troupe::consensus {

// --- limits of what is decoded; the replica's own (options.hpp) lie below them ---
inline constexpr std::size_t max_encoded_bytes = std::size_t{1} << 20; // encoded
inline constexpr std::size_t max_batch_commands = 1024;
inline constexpr std::size_t max_values = 4096;  // accepted or chosen values in one message
inline constexpr std::size_t max_contacts = public_limits::nodes;

// Totally ordered; no two proposers share one. Round 0 is before every ballot.
//
// An era is the time between two changes of the voters; genesis begins era 0. All ballots of an era are above those of
// the eras before it, so whatever voters that are no more have accepted and not chosen loses against everything new.
struct ballot {
  std::uint64_t round = 0;
  journal_id proposer;
  std::uint32_t era = 0;
  bool operator==(const ballot&) const = default;
  auto operator<=>(const ballot& o) const {
    return std::tie(era, round, proposer) <=> std::tie(o.era, o.round, o.proposer);
  }
  [[nodiscard]] bool none() const { return round == 0; }
};
// Outside of the program both are one number: what was written before there were eras is of era 0.
inline constexpr unsigned round_bits = 40;
inline constexpr std::uint64_t max_round = (std::uint64_t{1} << round_bits) - 1;
inline constexpr std::uint64_t max_told_round = max_round / 2; // more is a fault: campaigns count up by one
inline constexpr std::uint32_t max_era = (std::uint32_t{1} << 23) - 1;
[[nodiscard]] constexpr std::uint64_t era_and_round(const ballot& b) {
  return std::uint64_t{b.era} << round_bits | b.round;
}
[[nodiscard]] constexpr ballot ballot_of(std::uint64_t era_and_round, journal_id proposer) {
  return {era_and_round & max_round, proposer, static_cast<std::uint32_t>(era_and_round >> round_bits)};
}

// What one slot decides: commands, opaque here. Without any it is a no-op.
struct batch {
  std::vector<byte_buffer> commands;
  std::vector<voter> elects{}; // not empty: who votes from the next slot on, which begins an era; sorted
  bool operator==(const batch&) const = default;
};
using shared_batch = std::shared_ptr<const batch>; // never null inside a message

// About what `value` adds to a message or a record: batch_overhead, and for each command that and its bytes.
inline constexpr std::size_t batch_overhead = 16; // of a list or of an element, rounded up to words
std::size_t size_of(const batch& value);

// How long ago a member was heard. never_heard: not since whoever says so began, nor by anyone who told it.
inline constexpr duration never_heard = std::chrono::hours{24 * 365}; // the longest age that can be said
struct contact {
  node_name node;
  duration age{};
  bool operator==(const contact&) const = default;
};

// --- stalls ---
enum class stall_cause : std::uint8_t { none, disk, network, replay }; // replay: only in a tick
enum class exclusion : std::uint8_t { none, disk, network, requested, deaf }; // actors/consensus/peer_progress.hpp

inline constexpr std::size_t max_stalled = 7; // nodes listed in one tick
struct stalled_node {
  node_name node;
  stall_cause cause = stall_cause::none;
  bool operator==(const stalled_node&) const = default;
};

struct progress_report { // about the sender
  bool blocked = false;  // it has no leader, or it leads and cannot commit
  bool disk_slow = false;
  stall_cause cause = stall_cause::none;
  bool withdrawn = false;               // it has stalled for too long, and is to be treated as silent
  exclusion excludes = exclusion::none; // why it drops the recipient's messages
  std::chrono::milliseconds unheard{};  // for how long it has not heard the recipient; 0: not for long, or not stated
  bool operator==(const progress_report&) const = default;
};

// --- election ---
struct pre_vote { // "I have lost the leader; would you let me lead?" Changes nothing at the one who is asked
  std::uint64_t attempt = 0;
  slot_number chosen{}; // as in tick: who is asked may lag, and not know yet that the asker votes
  std::uint64_t round = 0; // of an even split (actors/consensus/tie.hpp); 0: none
  bool lasting = false;    // the sender keeps its journal: another one that has voted in its name is gone
  bool operator==(const pre_vote&) const = default;
};

struct pre_vote_answer {
  std::uint64_t attempt = 0;
  bool granted = false;          // only by a voter that has itself lost the leader
  ballot promised;               // so that the next ballot is above it at once
  slot_number chosen;            // newest slot known chosen: who lags may learn from here
  node_name leader;              // whom the answerer follows; empty: nobody
  std::vector<contact> contacts; // when the answerer last heard of each member; only with a grant
  std::uint64_t round = 0; // noted: from now on it counts who speaks; 0: no part is taken in it
  slot_number shared_from{}; // one of two voters has decided no slot alone from this one on; 0: not stated
  bool operator==(const pre_vote_answer&) const = default;
};

// --- phase 1, for all slots from `first` on at once ---
struct prepare {
  ballot number;
  slot_number first; // also the cursor: a long answer comes in chunks, the next is asked for with a later `first`
  slot_number chosen{}; // as in tick
  std::uint64_t round = 0;         // of an even split
  std::vector<journal_id> half{}; // who decides alone then
  bool operator==(const prepare&) const = default;
};

struct accepted_value {
  slot_number slot;
  ballot number;
  shared_batch value;
  bool operator==(const accepted_value& o) const { return slot == o.slot && number == o.number && *value == *o.value; }
};

struct promise {
  ballot number;
  slot_number first;                    // as asked
  slot_number chosen;                   // every slot up to here is chosen; their values are asked for with `learn`
  bool more = false;                    // accepted values lie beyond the last of this chunk
  std::vector<accepted_value> accepted; // by slot; all that lie in this chunk and above `chosen`
  bool operator==(const promise&) const = default;
};

// --- phase 2 ---
struct accept {
  ballot number;
  slot_number slot;
  slot_number chosen; // as in tick
  shared_batch value;
  bool operator==(const accept& o) const {
    return number == o.number && slot == o.slot && chosen == o.chosen && *value == *o.value;
  }
};

struct accepted {
  ballot number;
  slot_number slot;
  bool operator==(const accepted&) const = default;
};

struct refusal { // of a prepare, an accept or a tick: a higher ballot is promised, or its era is over
  ballot promised;
  slot_number chosen{}; // as in tick
  bool operator==(const refusal&) const = default;
};

// --- contact ---
inline constexpr std::size_t max_compact_ages = 64; // in one tick

// Silent members by their positions in the configuration; see actors/consensus/compact_ticks.hpp.
struct silence_map {
  struct age {
    std::uint16_t index = 0;
    std::uint32_t milliseconds = 0;
    bool operator==(const age&) const = default;
  };
  std::uint64_t roster = 0; // a fingerprint of the names
  byte_buffer bits;
  std::vector<age> ages;
  bool operator==(const silence_map&) const = default;
};

struct tick {
  ballot number;
  slot_number chosen;          // every slot up to here is chosen
  std::vector<contact> silent; // members that owe acks for some ticks; mostly empty
  std::vector<node_name> mute{}; // voters that answer with another journal, so that they have no vote; mostly empty
  std::vector<stalled_node> stalled{};
  std::optional<silence_map> compact{}; // only on the wire: more silent members
  bool operator==(const tick&) const = default;
};

struct ack { // of a tick
  ballot number;
  slot_number applied;
  std::vector<contact> wards; // members to which the sender relays the leader's ticks; mostly empty
  bool cannot_vote = false;   // its disk takes no more, or its log lacks an election: it is not to be elected
  std::optional<stamp> calendar{}; // what the sender's shows as it says this; set and read by the actor
  bool operator==(const ack&) const = default;
};

// --- catch-up ---
struct learn {
  slot_number first;
  bool operator==(const learn&) const = default;
};

struct learned {
  slot_number first;
  std::vector<shared_batch> values; // of consecutive slots from `first`
  slot_number chosen;               // of the one who answers
  bool operator==(const learned& o) const;
};

struct snapshot_ask {
  slot_number slot;
  std::uint64_t offset = 0;
  bool operator==(const snapshot_ask&) const = default;
};

struct snapshot_chunk {
  slot_number slot;         // the state after this slot
  std::uint64_t size = 0;   // of the whole
  std::uint64_t offset = 0; // of this chunk
  byte_buffer data;
  std::uint32_t era = 0;       // as of that slot
  std::vector<voter> voters{}; // of that era; sorted. Empty: those of genesis
  bool operator==(const snapshot_chunk&) const = default;
};

using message_body = std::variant<pre_vote, pre_vote_answer, prepare, promise, accept, accepted, refusal, tick, ack,
                                  learn, learned, snapshot_ask, snapshot_chunk>;

// Periodic messages are sent as datagrams if they fit. All others are sent over TCP.
[[nodiscard]] inline bool is_periodic(const message_body& body) {
  return std::holds_alternative<tick>(body) || std::holds_alternative<ack>(body) ||
         std::holds_alternative<pre_vote>(body) || std::holds_alternative<pre_vote_answer>(body);
}

struct message {
  journal_id sender;
  message_body body;
  std::optional<progress_report> progress{}; // in periodic messages
  bool operator==(const message&) const = default;
};

} // namespace troupe::consensus
