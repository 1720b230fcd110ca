// The ledger's parts to each other: what is one actor's work, in several files.
#pragma once

#include "actors/cluster/ledger/ledger.hpp"
#include "actors/consensus/quorum_watch.hpp"

#include <string>

namespace troupe::cluster::ledger_parts {

inline void say(ledger_actor* self, env::log_level level, const std::string& text, env::log_kind kind = {}) {
  self->state.env->log.signal({kind}, level, "ledger", text);
}

// --- ledger_leader.cpp ---
stamp time_now(ledger_actor* self);       // cluster time
void note_time(ledger_actor* self);       // the content has changed
void propose_next(ledger_actor* self);
bool add_to_batch(ledger_actor* self, command::command c); // false: not taken, its client brings it again
void on_answer(ledger_actor* self, const consensus::proposal_answer& answer);
void on_flush(ledger_actor* self);
void propose_what_is_due(ledger_actor* self);
std::optional<instant> leader_deadline(ledger_actor* self);
void forwarded(ledger_actor* self, const links::delivered& d);
void change_leader(ledger_actor* self, const consensus::leadership& l);
void elect_half(ledger_actor* self, consensus::half_elects h);

// --- ledger_gaps.cpp ---
struct mark_answered {
  bool is_read = false;
  env::disk_result outcome;
};
void follow_quorum(ledger_actor* self, const consensus::quorum_change& change);
void read_mark(ledger_actor* self);
void on_mark(ledger_actor* self, const mark_answered& answer);
std::optional<instant> keep_mark(ledger_actor* self); // when to look again
void note_logged_gap(ledger_actor* self, const command::command& applied);
void add_last_contact(ledger_actor* self, command::body& what);
void note_gap_reports(ledger_actor* self, const command::command& accepted);
command::quorum_regained quorum_gap_of(ledger_actor* self);

// --- ledger_calendars.cpp ---
void take_leadership(ledger_actor* self, consensus::leadership l); // change_leader(), when the dates are right
std::optional<instant> watch_calendars(ledger_actor* self);        // when to look again

// --- ledger_orders.cpp ---
std::string why_not_yet(const state& s, const command::body& what); // it would need a higher level; empty: it may go
bool may_propose(ledger_actor* self, const command::command& c); // not if it is an order that is still a wish
void propose_proof(ledger_actor* self);
void forget_wishes(ledger_actor* self);
void note_order(ledger_actor* self, log_index at, const command::command& c); // whether it was one, or a proof
std::string name_when_lapsed(const command::body& what);
void void_orders(ledger_actor* self, std::vector<front_desk::given_up> orders);

// --- ledger_import.cpp ---
inline bool is_importing(const ledger_state& s) {
  return s.import.old_data != nullptr;
}
void begin_import(ledger_actor* self);
std::optional<consensus::leadership> end_import(ledger_actor* self); // returns the leadership that was deferred
void defer_leadership(ledger_actor* self, consensus::leadership l);
std::optional<instant> watch_import(ledger_actor* self); // when to call it again
void fail_import(ledger_actor* self, const std::string& what, const std::string& why);

// --- ledger_apply.cpp ---
void halt(ledger_actor* self, log_index at, std::string why, bool outgrown = false);
void apply_slot(ledger_actor* self, const consensus::chosen_slot& chosen);
void replace(ledger_actor* self, const consensus::replace_state& r);
void hand_in_snapshot(ledger_actor* self);
consensus::applied_up_to progress_of(const ledger_state& state, std::shared_ptr<const consensus::history_update> history);
void tell_root(ledger_actor* self, bool configuration_changed, bool was_imported = false);
void show(ledger_actor* self, watcher& to);
std::shared_ptr<const state> copy_of_content(ledger_actor* self);
std::optional<stamp> due_of_content(ledger_actor* self);

// --- ledger.cpp ---
// Calls `work`, which may read and write the content, and afterwards `then`. Long work runs on the worker thread while
// the ledger waits (actors/threads/offload.hpp), so after this call a handler may only call go_on().
void with_content(ledger_actor* self, bool is_long, std::function<void()> work, std::function<void()> then);
void go_on(ledger_actor* self); // whatever came: deliver what is due, and set the alarm for the rest
void answer(ledger_actor* self, client_id client, std::uint64_t sequence, const outcome& what, bool unchanged);
void take_to(ledger_actor* self, const node_name& to, const byte_buffer& encoded); // a command, in pieces if it is large
// We do not hear the leader, and a voter that does takes to it what we say.
inline bool goes_by_relay(const ledger_state& s) {
  return !s.via.empty() && s.via != s.leader;
}

// Of ours to ourselves: what lies in the mailbox comes first.
struct flush_batch {};

} // namespace troupe::cluster::ledger_parts
