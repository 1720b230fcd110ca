// What the replica actor is told and what it tells, beside the messages of other nodes.
#pragma once

#include "actors/consensus/calendars.hpp"
#include "actors/consensus/effects.hpp"
#include "actors/consensus/replica.hpp"
#include "actors/consensus/restricted.hpp"
#include "actors/env/caf.hpp"

namespace troupe::consensus {

// --- told, by the owner of the state ---
struct state_is_with { // first of all
  caf::actor actor;
};
struct propose { // answered with proposal_answer; what comes of one that is taken is read in the log
  shared_batch value;
};
struct elect_half { // in answer to half_elects; not answered: if it is not taken, the half begins again
  shared_batch value;
};
struct history_update;
struct applied_up_to {
  slot_number slot;
  log_index index{};
  std::shared_ptr<const history_update> history{}; // see fork_check.hpp; null: no change
  std::uint32_t level = 0;                         // of the cluster
  bool is_provisional = false;                     // the state is being imported, and is not that of the peers
};
struct hold_campaign { // while the state is provisional: this node votes, but does not lead
  bool held = false;
};
struct snapshot_taken {
  slot_number slot;
  shared_bytes state;
};
struct members_are {
  std::vector<node_name> members;
  bool others_lead = false; // this node is a witness: it leads only if nobody else does
  bool keeps_no_log = false; // it is a light one: as soon as it has no vote, nothing more is written
  restricted_nodes restricted{};
};
struct timers_are { // those of the configuration that is now in force
  conf::timers timers;
};
struct detector_says {
  node_name node;
  bool suspected = false;
};
// By the root: whether the log has the join of this boot (tie.hpp).
struct stands {
  bool does = false;
};
// From now on `who` is told of an even split: split_is at once, and at each change.
struct watch_split {
  caf::actor who;
};
struct off_for_sure { // a voter of the other half, by a reading that was begun in this round, or a word in it
  std::uint64_t round = 0;
  node_name who;
};
struct no_proof { // every way to one has failed once
  std::uint64_t round = 0;
  bool keeps_serving = false; // nothing has to stop yet
};
struct fence_without_leader { // answered with a bool: see replica::request_fencing
  node_name target;
};
// From now on `who` is told whom a leader vouches for: vouched_are at once, and at each change.
struct watch_vouched {
  caf::actor who;
};
// The same of candidates: candidates_are.
struct watch_candidates {
  caf::actor who;
};
// By the root, before the daemon ends: answered with written_down when the journal has all that was applied, or cannot
// take it (replica::write_progress).
struct write_down {};
struct written_down {};
struct sync_journal {}; // writes a record in any case; answered with written_down only if that has succeeded
struct ask_status {}; // answered with replica_status
struct ask_contacts {}; // answered with contact_list

struct ask_calendars {}; // answered with calendar_list
struct calendar_list { // of those that we hear, and our own
  instant now;
  std::vector<calendar_shown> shown;
};

// Who was heard when, by this node's own clock.
struct contact_list {
  slot_number chosen;
  instant leader_heard; // see replica::leader_heard
  std::vector<member_contact> members; // on the leader: all others; see contacts.hpp
  bool seeks_proof = false;            // half of the voters is left, and may go on as soon as the others are proved dead
  std::optional<instant> search_ended{}; // the last time, with a proof or because the others spoke: an election follows
  bool quorum_blocked = false;           // see replica::quorum_blocked
  std::vector<stalled_node> stalled{};
  instant listening_since{}; // the start of this replica: a member that was never heard is silent for at least as long
  std::vector<node_name> unproven{}; // see replica::unproven_voters
  bool first_fencing_round = false;  // `seeks_proof`, and not every fencing level has failed yet
  instant unproven_since{};
  bool is_half = false; // without a leader, this node belongs to exactly half of the voters
  duration time_with_quorum{}; // since the start of this replica, under any leader
};

// --- tells those who watch ---
struct vouched_are {
  std::vector<node_name> members; // see vouched_for; sorted
};

struct split_is {
  even_split what;
};

struct candidates_are {
  std::vector<voter> who; // see candidates
};

// --- tells the owner ---
struct chosen_slot {
  slot_number slot;
  shared_batch value;
  slot_number newest; // known to be chosen by now: this one, or one that will follow
  std::uint32_t segment = 0; // of the journal, for messages
};
struct replace_state {
  slot_number slot;
  shared_bytes state;
  slot_number newest; // as above
};
struct take_snapshot {}; // answer with snapshot_taken
struct leadership {
  bool ours = false; // proposals are taken
  node_name leader;  // empty: nobody known
  node_name via;     // who relays its ticks to us; the leader itself when we hear it directly, or lead
  instant last_contact{}; // with a quorum, before this change
};
struct proposal_answer { // to each proposal, in their order
  std::optional<refused> why; // unset: it is taken
};

} // namespace troupe::consensus
