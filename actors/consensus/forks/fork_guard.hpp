// The part of the replica's actor that stands between the links and the replica. It adds a log summary to each message,
// keeps the messages of a forked peer away from the replica, and holds back a sole voter that has just booted.
#pragma once

#include "actors/consensus/boot_wait.hpp"
#include "actors/consensus/forks/fork_messages.hpp"
#include "actors/consensus/forks/fork_resolution.hpp"
#include "actors/consensus/messages.hpp"
#include "actors/consensus/replay_contact.hpp"
#include "actors/env/env.hpp"
#include "actors/links/messages.hpp"

namespace troupe::consensus {

class fork_guard {
public:
  struct settings {
    node_name self;
    caf::actor links;
    caf::actor root;
    bool skips_wait = false; // plants
    bool merges_forks = false;
  };
  // `owner`, `env` and `core` outlive the guard.
  fork_guard(caf::event_based_actor* owner, env::environment& env, replica& core, settings set);

  void applied(const applied_up_to& progress);
  void halted() {
    replay_until_.reset();
    check_.halted();
  }
  void is_off(const node_name& peer);
  void fencing_is(caf::actor fencing);

  // Logs cannot be compared until the ledger has replayed the journal. True: the message is put aside until then.
  // A heartbeat is answered even so (replay_contact.hpp).
  bool defers(const links::delivered& incoming);
  std::vector<links::delivered> take_deferred();

  // Null: the message is not for the replica.
  const message* admit(const node_name& from, const peer_message& incoming);
  [[nodiscard]] bool may_send_to(const node_name& peer) const { return !forks_.has_yielded() && !forks_.has(peer); }
  [[nodiscard]] byte_buffer encode(message outgoing) const;

  // Call after each input. Returns when to call it again at the latest.
  instant step();

private:
  [[nodiscard]] log_position position() const;
  [[nodiscard]] fork_resolution::side side_against(const node_name& peer) const;
  void on_notice(const node_name& from, const fork_notice& notice, const log_summary& theirs);
  void add_fork(const node_name& peer, journal_id journal, session_id session);
  void announce_replay(const links::delivered& incoming);
  void notify(const node_name& peer);
  void post(const node_name& to, byte_buffer payload);
  std::vector<node_name> awaited_peers(instant now);

  caf::event_based_actor* owner_;
  env::environment& env_;
  replica& core_;
  settings set_;
  caf::actor fencing_;
  fork_check check_;
  fork_resolution forks_;
  std::optional<boot_wait> wait_;           // unset: over
  std::optional<slot_number> replay_until_; // unset: done
  instant started_at_;
  replay_contacts replaying_;
  std::vector<links::delivered> deferred_;
  start_is_blocked reported_;
  instant send_at_{};
  instant read_power_at_{};
};

} // namespace troupe::consensus
