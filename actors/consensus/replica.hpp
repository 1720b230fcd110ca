// One replica of the log: Multi-Paxos as a pure core. Time, messages, the journal's answers go in; effects come out.
//
// A chosen batch is one that a quorum of voters has made durable in one ballot; every replica applies the chosen
// batches in slot order. The parts, each with its own rules: acceptor (what is promised stays promised), campaign
// (phase 1), proposals (phase 2), catch_up (learning what was missed), leader_watch (when to try), contacts (who was
// heard when), sync_gate (nothing is said before it is durable). This class lets them work together; it decides nothing
// about values.
//
// Voters change by a slot that elects others (replica_log.hpp). With it an era ends: whoever led or campaigned in it
// stands down, and its leader, who is ahead of everybody, campaigns among the new voters at once. A replica answers
// only proposers of its own era; who lags is told how far the log is, and learns who votes.
//
// A replica whose (node, journal) is no voter is a learner: it follows, learns and acknowledges; it never promises,
// accepts or leads. A voter that cannot hear the leader itself is fed by one that can: that voter relays ticks and acks
// (a ward).
//
// Why not Raft's log matching: Paxos chooses slots independently, so proposals go out in any order and a leader's
// recovery is per slot; the price is that a follower learns old slots by asking. Why not the leader lease: no safety
// property rests on a clock.
//
// Owners: construct, start(), then one call at a time. After each call carry out the effects, in order, and arrange for
// time_reached() at next_deadline().
#pragma once

#include "actors/consensus/acceptor.hpp"
#include "actors/consensus/campaign.hpp"
#include "actors/consensus/catch_up.hpp"
#include "actors/consensus/contacts.hpp"
#include "actors/consensus/leader_path.hpp"
#include "actors/consensus/leader_watch.hpp"
#include "actors/consensus/own_progress.hpp"
#include "actors/consensus/peer_progress.hpp"
#include "actors/consensus/proposals.hpp"
#include "actors/consensus/records.hpp"
#include "actors/consensus/snapshot_search.hpp"
#include "actors/consensus/standing.hpp"
#include "actors/consensus/tie.hpp"
#include "actors/watching/trace.hpp"

#include <deque>
#include <map>
#include <set>

namespace troupe::consensus {

enum class refused : std::uint8_t {
  not_leader, // see leader(); also a new leader that is still finding out what may have been chosen before it
  queue_full, // options.max_pending; also while an election of voters is open
  too_large,  // options.max_batch_bytes, max_batch_commands
};
using proposal_result = std::variant<slot_number, refused>;

enum class role : std::uint8_t { learner, follower, candidate, leader };

struct replica_status { // for people and for observers
  role now = role::learner;
  ballot promised;
  slot_number chosen;
  slot_number newest_known; // >= chosen: how far behind we know ourselves to be
  slot_number snapshot;
  std::size_t kept = 0;    // slots in memory
  std::size_t open = 0;    // proposed, not chosen
  std::size_t waiting = 0; // of these: not yet sent, the window is full
  node_name leader{};      // empty: none known
  // On the leader: members heard with a journal that is no voter's. Else those of its voters, as it has told, or
  // without a leader they themselves.
  std::vector<node_name> learners{};
  node_name relay{}; // the leader is heard only through this voter; empty: directly
  bool disk_slow = false; // the last journal write took long enough to prevent an election
};

class replica {
public:
  // `from` is what recover() read. `journal` must be its journal id, or a fresh random one for an empty journal.
  replica(node_name self, journal_id journal, configuration voters, const options& limits, recovered from,
          random_source random, instant now, plants planted = {});
  replica(const replica&) = delete;
  replica& operator=(const replica&) = delete;

  void start(instant now, effects& out); // the state as recovered: install_snapshot and apply; the identity record

  // An operator has changed `tolerate`: from the next wait on.
  void retime(const conf::timers& t) { consensus::retime(limits_, t); }
  void trace_to(watching::trace t) { trace_ = std::move(t); }

  void receive(const node_name& from, const message& m, instant now, effects& out);
  void time_reached(instant now, effects& out);
  [[nodiscard]] instant next_deadline() const;
  void durable(sync_token token, instant now, effects& out);
  // How far the log is chosen usually rides along with other records. This writes it now: when the token is durable, the
  // next life applies all that this one has, also if it hears no leader.
  sync_token write_progress(effects& out);
  sync_token test_disk(instant now, effects& out); // writes a record, also if there is nothing new

  // The journal takes no more; nothing is durable() from here on. What it holds binds the next life. This one goes on
  // as a learner, under an id that nobody counts, so that its node can leave in order.
  void lose_journal(journal_id stand_in, instant now, effects& out);

  // The slot that the batch will have if it is chosen in our ballot. Its outcome is known when that slot is applied, by
  // comparing; after stepped_down, any batch may turn up there. One that elects voters is the last of its era:
  // stepped_down follows, and then, where we vote again, leading.
  proposal_result propose(shared_batch value, instant now, effects& out);

  void applied(slot_number slot) { applied_ = slot; } // the owner's state has come so far: told in acks
  // The state after `slot`, which the owner has applied. Older log goes.
  void snapshot_made(slot_number slot, shared_bytes state, instant now, effects& out);
  void seek_snapshot(bool seeks); // see snapshot_search.hpp
  void opinion(const node_name& node, bool suspected, instant now, effects& out); // the detector's
  void peer_replays(const node_name& peer, instant now);                          // see replay_contact.hpp
  // Whether this node may take part in deciding an even split: see tie.hpp.
  void stands(bool does, instant now, effects& out);
  // The machine of this voter is off, or was since the even split of this round was told.
  void proved_dead(std::uint64_t round, const node_name& who, instant now, effects& out);
  void set_members(std::vector<node_name> members);                               // who gets ticks; voters are added
  // The stream to `peer` is over, and what it held is lost both ways.
  void stream_lost(const node_name& peer, instant now, effects& out);

  // An operator wants the other of two voters fenced. False: the request has to go through the log.
  bool request_fencing(const node_name& target, instant now, effects& out);
  void fencing_failed(std::uint64_t round); // every device has failed: the request ends

  void peers_sync_before_off(bool all) { peers_sync_before_off_ = all; }         // see may_pause_writes()
  void others_lead(bool first) { watch_.others_lead(first); }                     // see leader_watch

  // A restricted replica does not campaign. Returns false if nothing has changed.
  bool set_restricted(bool restricted, instant now, effects& out);

  // For fork_guard. A sole voter that is held does not campaign.
  void hold_sole_voter(bool held) { sole_voter_held_ = held; }
  [[nodiscard]] const replica_log& log() const { return log_; }
  [[nodiscard]] journal_id journal() const { return journal_; }
  [[nodiscard]] const options& limits() const { return limits_; }
  [[nodiscard]] std::uint64_t attempt() const { return attempt_; } // starts at random

  [[nodiscard]] const node_name& leader() const { return watch_.leader(); } // empty: none known
  [[nodiscard]] const node_name& via() const { return watch_.via(); }       // who relays its ticks to us
  [[nodiscard]] bool leader_lost(instant now) const; // it is still named, and was not heard for leader_silence
  // When the newest tick of a leader came; on the leader: when a quorum of the voters had last answered. Before the
  // first of them: when this replica began.
  [[nodiscard]] instant leader_heard(instant now) const;
  [[nodiscard]] bool is_leading() const { return std::holds_alternative<leading_state>(state_); }
  [[nodiscard]] bool may_propose() const;
  // The newest slot that is known to be chosen, here or by anybody's word: what lies before it will be applied.
  [[nodiscard]] slot_number newest_known() const { return std::max(catch_up_.newest(), log_.chosen()); }
  // On the leader: when each member was last heard, counting what earlier leaders and other voters heard of it.
  [[nodiscard]] std::vector<member_contact> leader_contact() const;
  [[nodiscard]] replica_status status() const;
  [[nodiscard]] bool is_one_of_two_voters() const { return voters_.voters().size() == 2 && me() != nullptr; }
  // A quorum is reachable but cannot commit. No node can be declared lost meanwhile, so resources keep running.
  [[nodiscard]] bool quorum_blocked(instant now) const;
  // On the leader: the voters that have accepted nothing since a long idle pause ended. Their disks may have hung in it.
  [[nodiscard]] std::vector<node_name> unproven_voters() const;
  [[nodiscard]] instant unproven_since() const; // the end of that pause
  [[nodiscard]] std::vector<stalled_node> stalled(instant now) const; // may include this node

private:
  struct following {};
  struct asking { // pre-vote; asked again in between, for an answer may be lost
    voter_set grants;
    std::uint64_t first = 0; // attempt; answers to it and to later ones count
    instant until;
  };
  struct campaigning {
    campaign phase_one;
    bool others_asked = false; // after our own promise is durable
    instant until;
    instant resend_at;
    duration resend_after{};
    std::uint64_t round = 0; // of an even split
    std::vector<journal_id> half{};
  };
  struct leading_state {
    ballot number;
    proposals open;
    slot_number recovered_until; // what may have been chosen before us
    bool announced = false;      // `leading` was said
    instant looked_at;           // whether there is a quorum, and who is silent
    instant progress_at;         // a slot was chosen, or there was none open
    slot_number told_voters;     // how far is chosen, as last sent
    slot_number told_learners;
    std::map<journal_id, instant> acked; // voters
    std::optional<instant> ticked_at{};  // with a tick of its own time, or with one that told of progress
    instant resent_at{};                 // what had no answer
    instant proposed_at{};               // the newest slot
    instant calm_since{};                // no proposal of the owner, and no sign of a stall
    std::vector<node_name> unproven{};   // see unproven_voters()
    instant unproven_since{};
    slot_number news{};                  // the newest chosen one with commands
    std::vector<journal_id> half{};      // we lead in an even split: only to elect these
    std::optional<instant> feed_at{};    // a crowd of learners gets what it has not been told
  };
  struct ward {
    instant until;
    std::optional<instant> heard;
  };

  // replica.cpp: one step
  void handle(const node_name& from, const message& m, instant now, effects& out);
  void finish(instant now, effects& out);
  void choose_next(effects& out);
  void replay(effects& out) const;
  void record_progress();
  // Whether what is chosen in this ballot is the decision of the next slot: an election may lie before it.
  [[nodiscard]] bool decides(ballot number) const {
    return number.era == voters_.era() || planted_.has(plant::choose_past_election);
  }
  bool of_our_era(const node_name& from, ballot number, slot_number chosen, effects& out);
  bool is_past(const node_name& from, ballot number, effects& out);
  void note(ballot number);
  void say(const node_name& to, message_body body, effects& out);
  void say_when_durable(const node_name& to, message_body body, effects& out);
  void emit_leader(effects& out);
  void vouch(std::vector<node_name> members, effects& out);
  void tell_candidates(effects& out) const;
  void tell_split(instant now, effects& out);
  [[nodiscard]] bool may_be_behind() const;
  [[nodiscard]] std::vector<node_name> heard_of(const std::vector<contact>& silent) const; // all other members
  [[nodiscard]] const voter* me() const { return voters_.find(self_, journal_); }

  // replica_election.cpp
  void ask_for_votes(instant now, effects& out);
  void enter_era(instant now, effects& out);
  void begin_campaign(instant now, effects& out, std::uint64_t round = 0, std::vector<journal_id> half = {});
  void campaign_alone(instant now, effects& out);
  [[nodiscard]] prepare question(const campaigning& c, slot_number first) const;
  void resend_prepare(campaigning& c, instant now, effects& out);
  void ask_again(campaigning& c, const voter& v, effects& out);
  void stand_down(instant now, duration wait, effects& out);
  void on(const node_name& from, journal_id sender, const pre_vote& m, instant now, effects& out);
  void on(const node_name& from, journal_id sender, const pre_vote_answer& m, instant now, effects& out);
  void on(const node_name& from, journal_id sender, const promise& m, instant now, effects& out);
  void on(const node_name& from, journal_id sender, const refusal& m, instant now, effects& out);

  // replica_leader.cpp
  void begin_leading(const campaign& won, std::vector<journal_id> half, instant now, effects& out);
  void lead(leading_state& l, instant now, effects& out); // what a leader does when its tick is due
  [[nodiscard]] bool elects_half(const leading_state& l, const batch& value) const;
  [[nodiscard]] instant lead_again(const leading_state& l) const;
  [[nodiscard]] duration between_ticks() const;
  void prove_writing(leading_state& l, instant now);
  [[nodiscard]] bool may_pause_writes() const;
  [[nodiscard]] duration idle_pause(const leading_state& l) const;
  void feed_learners(leading_state& l, effects& out);
  void send_ticks(leading_state& l, instant now, effects& out);
  void retransmit(leading_state& l, instant now, effects& out);
  void resend_lost(leading_state& l, const voter& v, effects& out);
  void send_open(leading_state& l, instant now, effects& out);
  void advance(leading_state& l, instant now, effects& out);
  void tell_progress(leading_state& l, instant now, effects& out);
  [[nodiscard]] tick make_tick(const leading_state& l, instant now) const;
  void on(const node_name& from, journal_id sender, const accepted& m, instant now, effects& out);
  void on(const node_name& from, journal_id sender, const ack& m, instant now, effects& out);

  // replica_follower.cpp
  bool follow(const node_name& leader, ballot number, const node_name& via, instant now, effects& out);
  void take_chosen(ballot number, slot_number chosen, effects& out);
  void relay(const tick& m, instant now, effects& out);
  void pass_on_word(const tick& m, effects& out);
  void on(const node_name& from, journal_id sender, const prepare& m, instant now, effects& out);
  void on(const node_name& from, journal_id sender, const accept& m, instant now, effects& out);
  void on(const node_name& from, journal_id sender, const tick& m, instant now, effects& out);
  void on(const node_name& from, journal_id sender, const learn& m, instant now, effects& out);
  void on(const node_name& from, journal_id sender, const learned& m, instant now, effects& out);
  void on(const node_name& from, journal_id sender, const snapshot_ask& m, instant now, effects& out);
  void on(const node_name& from, journal_id sender, const snapshot_chunk& m, instant now, effects& out);
  void after_learning(instant now, effects& out);

  // replica_stalls.cpp
  bool admit(const node_name& from, const message& m, instant now, effects& out);
  void restart_split(instant now, effects& out);
  void update_standing();
  [[nodiscard]] slot_number shared_from() const;
  [[nodiscard]] bool awaits_silence(instant now) const;
  void watch_progress(instant now, effects& out);
  void probe_while_blocked(instant now, effects& out);
  void attach_reports(instant now, effects& out) const;
  void describe_stalls(even_split& split, instant now) const;
  bool keeps_relay(const node_name& leader, const tick& m, instant now, effects& out);
  [[nodiscard]] bool needs_relay(instant now) const;
  [[nodiscard]] bool is_blocked(instant now) const;
  [[nodiscard]] bool may_exclude() const;
  [[nodiscard]] bool journal_is_stuck(instant now) const;
  [[nodiscard]] bool disk_prevents_election(instant now) const;
  [[nodiscard]] bool has_withdrawn(const node_name& n) const { return peers_.withdrawn_for(n) != stall_cause::none; }
  [[nodiscard]] ack make_ack(ballot number, instant now) const;

  node_name self_;
  journal_id journal_;
  options limits_;
  plants planted_;
  watching::trace trace_;
  random_source random_;
  bool new_journal_;
  replica_log log_;
  electorate voters_;
  std::uint32_t era_; // that `state_` is of
  sync_gate gate_;
  acceptor acceptor_;
  leader_watch watch_;
  contacts contacts_;
  catch_up catch_up_;
  tie tie_;
  split_standing standing_;
  own_progress own_;
  peer_progress peers_;
  leader_path path_;
  std::optional<instant> withdrawn_at_; // see progress_report::withdrawn
  instant next_probe_{};
  std::vector<stalled_node> stalled_by_tick_;
  std::map<node_name, instant> replaying_; // members whose last answer came during a replay, and when
  std::variant<following, asking, campaigning, leading_state> state_;

  std::uint64_t attempt_;       // of pre-vote, from a random start: answers to an earlier life match nothing
  ballot led_;                  // the last one that we have led with, in this life
  ballot highest_;              // of our era or before, that anybody told us of: the next campaign goes above it
  slot_number recorded_chosen_; // in the journal
  slot_number applied_;
  std::optional<snapshot_search> search_;
  bool sole_voter_held_ = false;
  bool restricted_ = false;
  bool peers_sync_before_off_ = false;
  bool snapshot_wanted_ = false;
  slot_number retry_snapshot_at_; // after one that was too large
  bool unfit_ = false;             // our log lacks an election: a program of a level that knows none has written it
  leader_known last_known_;        // as emitted
  even_split split_;               // as emitted
  std::vector<node_name> refuted_; // for the next even_split
  std::vector<node_name> vouched_; // as emitted
  std::optional<std::vector<contact>> silent_; // of the tick that vouched_ was made from
  struct learner {
    journal_id journal;
    bool lost_it = false; // see ack::cannot_vote
    bool operator==(const learner&) const = default;
  };
  std::map<node_name, learner> learners_; // members that answer with no voter's journal: fed with values
  std::vector<node_name> mute_;           // of the last tick
  std::map<node_name, ward> wards_;
  std::deque<message_body> to_self_; // our own acceptor and proposer talk like any others
};

} // namespace troupe::consensus
