#include "actors/console/service/live.hpp"

#include "actors/cluster/ledger/messages.hpp"
#include "actors/console/service/peers.hpp"
#include "actors/history/messages.hpp"
#include "actors/node/node_main.hpp"

#include <algorithm>

namespace troupe::console {

namespace live_parts {

void look(live_actor* self);

void look_by(live_actor* self, instant when) {
  auto& state = self->state;
  state.next_look = std::min(state.next_look.value_or(when), when);
  state.alarm.set(self, when);
}

void looked(live_actor* self) {
  auto& state = self->state;
  auto now = env::now_of(self);
  state.looks = false;
  state.rests_until = now + std::clamp<duration>(4 * (now - state.begun), look_at_most, max_rest);
  look_by(self,
          std::exchange(state.news, false) ? state.rests_until : std::max(state.rests_until, now + look_at_least));
}

void tell(live_actor* self, answer what) {
  auto& state = self->state;
  if (state.told == what) return;
  state.told = what;
  self->send(state.caller, live_said{std::move(what)});
}

void tell_events(live_actor* self, event_list all) {
  auto& state = self->state;
  std::erase_if(all.events, [&](const event& e) { return state.any_event_told && e.index <= state.events_told; });
  if (all.events.empty()) return;
  state.events_told = all.events.back().index;
  state.any_event_told = true;
  self->send(state.caller, live_said{std::move(all)});
}

template <class Then>
void read_history(live_actor* self, Then then) {
  self->state.has_untold_change = false;
  self->request(self->state.history, part_patience, ask_history{first_events})
      .then(
          [self, then](event_list& events) {
            tell_events(self, std::move(events));
            then();
          },
          [then](const caf::error&) { then(); });
}

// The history first: who hears that something has changed can tell then what it was.
void look_at_cluster(live_actor* self, const node::node_parts& parts) {
  auto& state = self->state;
  if (parts.ledger && parts.ledger != state.ledger) {
    state.ledger = parts.ledger;
    self->send(parts.ledger, cluster::watch_state{caf::actor_cast<caf::actor>(self)});
  }
  state.history = parts.history;
  read_history(self, [self] {
    gather_status(self, self->state.where, [self](answer told) {
      tell(self, std::move(told));
      looked(self);
    });
  });
}

void look_at_nodes(live_actor* self) {
  auto& asked = *self->state.what.node;
  self->request(self->state.peers, part_patience + peers_patience, asked)
      .then(
          [self](node_facts& told) {
            if (!told.passed.empty()) self->state.what.node->since = told.passed.back().number;
            tell(self, std::move(told));
            looked(self);
          },
          [self](const caf::error& e) {
            tell(self, failed{cut(text_of(self, e), max_shown)});
            looked(self);
          });
}

void look(live_actor* self) {
  auto& state = self->state;
  if (state.looks) {
    state.news = true;
    return;
  }
  auto now = env::now_of(self);
  if (now < state.rests_until) return look_by(self, state.rests_until);
  state.looks = true;
  state.begun = now;
  if (state.what.node) return look_at_nodes(self);
  self->request(state.where.root, part_patience, node::ask_parts{})
      .then([self](const node::node_parts& parts) { look_at_cluster(self, parts); },
            [self](const caf::error& e) {
              tell(self, failed{cut(text_of(self, e), max_shown)});
              looked(self);
            });
}

// The pulse does not wait for a look, which takes its time in a large cluster. Nor do new events: their index tells the
// caller that its status lags.
void do_what_is_due(live_actor* self) {
  auto& state = self->state;
  auto now = env::now_of(self);
  if (!state.what.node) {
    if (state.next_pulse <= now) {
      state.next_pulse = now + pulse;
      self->send(state.caller, live_said{noted{}});
      if (state.has_untold_change) read_history(self, [] {});
    }
    state.alarm.set(self, state.next_pulse);
  }
  if (state.next_look && *state.next_look <= now) {
    state.next_look.reset();
    look(self);
  }
  state.alarm.set(self, state.next_look);
}

} // namespace live_parts

caf::behavior live(live_actor* self, status_place where, caf::actor peers, watch what, caf::actor caller) {
  self->publish(where.directory, where.path, "live");
  self->give_way();
  auto& state = self->state;
  state.where = std::move(where);
  state.peers = std::move(peers);
  state.what = std::move(what);
  state.caller = std::move(caller);
  state.next_look = env::now_of(self);
  state.next_pulse = *state.next_look + pulse;
  live_parts::do_what_is_due(self);
  return {
      [=](const cluster::state_is&) { live_parts::look(self); },
      [=](const cluster::state_changed&) {
        self->state.has_untold_change = true;
        live_parts::look(self);
      },
      [=](const cluster::leader_is&) { live_parts::look(self); },
      [=](env::wake w) {
        if (self->state.alarm.rang(w)) live_parts::do_what_is_due(self);
      },
  };
}

} // namespace troupe::console
