// The events that this node sends by itself (own_faults.hpp).
#include "actors/alerts/alerts.hpp"
#include "actors/cluster/ledger/messages.hpp"
#include "actors/consensus/quorum_messages.hpp"
#include "messages/findings/catalog.hpp"

namespace troupe::alerts {

namespace local_events {

using agents::alert::event_type;

constexpr duration settling_time = std::chrono::seconds{1}; // a takeover passes through states that are no faults
constexpr duration first_tests_take = std::chrono::seconds{10};

void send(alerts_actor* self, event e) {
  auto& state = self->state;
  if (state.light) return;
  e.is_local = true;
  e.at = state.applied;
  if (traits_of(e.type).ends_fault) e.ends_fault = traits_of(e.type).severity;
  // No log numbers this event. A random part keeps it distinct for recipients that drop duplicates.
  e.part = command::max_report_items + state.env->entropy.number() % (1U << 30);
  e.when = state.env->calendar.now();
  state.room.take(e);
}

void look_soon(alerts_actor* self) {
  auto& local = self->state.local;
  if (!local.look_at && (local.sent.lacks_quorum || !local.sent.findings.empty()))
    local.look_at = std::max(env::now_of(self) + settling_time, local.known_from);
}

void set_quorum(alerts_actor* self, bool is_lost, const std::string& text) {
  auto& state = self->state;
  // The earlier daemon may have ended before it could deliver its alert.
  if (std::exchange(state.local.sent.lacks_quorum, is_lost) != is_lost || (is_lost && state.local.is_inherited))
    send(self, state.reader.about_node(is_lost ? event_type::quorum_lost : event_type::quorum_regained, state.set.self,
                                       is_lost ? "quorum lost" : "quorum regained", text));
  state.local.is_inherited = false;
  look_soon(self);
}

void compare(alerts_actor* self, const cluster::state& s) {
  auto& state = self->state;
  const auto [raised, cleared] = state.local.sent.follow(own_faults(s, state.set.self, state.local.own));
  for (const auto* all : {&cleared, &raised})
    for (const auto& f : *all)
      send(self, state.reader.about_finding(f, entry_of(f.kind).name, urgency_of(f) <= console::urgency::critical,
                                            all == &raised));
}

} // namespace local_events

void on_own_faults_file(alerts_actor* self, const env::small_file::answered& answer) {
  auto& local = self->state.local;
  const auto text = local.file.take(answer);
  if (!text) return;
  local.sent = open_faults::read(*text, self->state.set.self);
  local.is_inherited = local.sent.lacks_quorum;
  if (!local.sent.findings.empty()) local.known_from = env::now_of(self) + local_events::first_tests_take;
  local_events::look_soon(self);
}

void on_quorum_change(alerts_actor* self, const consensus::quorum_change& change) {
  const auto& state = self->state;
  const bool is_survivor =
      !change.quorate && std::ranges::contains(change.unreachable, state.local.own.addresses.status.peer);
  const auto of_pair =
      is_survivor ? pair_loss_text(state.set.self, state.local.own.addresses.status, state.pair_addresses) : "";
  local_events::set_quorum(self, !change.quorate,
                           of_pair.empty() ? "Node " + state.set.self.text + ": " + text_of(change) : of_pair);
}

void on_own_state(alerts_actor* self, own_state own) {
  self->state.local.own = std::move(own);
  local_events::look_soon(self);
}

void follow_own_faults(alerts_actor* self, void (*then)(alerts_actor*)) {
  auto& state = self->state;
  auto& local = state.local;
  if (!state.has_state || !local.file.is_read()) return; // only now are there recipients
  if (!std::exchange(state.watches_quorum, true))
    self->send(state.set.replica, consensus::watch_quorum{caf::actor_cast<caf::actor>(self)});
  if (local.is_inherited && local.has_leader)
    local_events::set_quorum(self, false, "Node " + state.set.self.text + ": quorum regained after a restart");
  if (!state.light) local.file.keep(self, *state.env, local.sent.text());
  if (!local.look_at || local.is_asking) return;
  if (env::now_of(self) < *local.look_at) return state.alarm.set(self, local.look_at);
  local.look_at.reset();
  local.is_asking = true;
  self->request(state.set.ledger, caf::infinite, cluster::ask_state{})
      .then(
          [self, then](const cluster::state_is& s) {
            self->state.local.is_asking = false;
            local_events::compare(self, *s.whole);
            then(self);
          },
          [](const caf::error&) {}); // the ledger has ended
}

} // namespace troupe::alerts
