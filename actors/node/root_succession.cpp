// The root of a member whose cluster an operator had go on from another node's log (`troupe recover`): the voters of
// old are lost for good, and one that was given up by name may come back all the same. It can only follow.
//
// Who hears no leader, holds nothing, and has a member at the door that is of another lineage, stops taking part in its
// own, and asks the members what they belong to. Has that lineage taken the place of ours, it joins it like a new node:
// what its journal holds is nobody's any more. Else it goes on as before, and asks ever more seldom. Meanwhile it says
// nothing else, because a word of the old lineage must not be taken for one of the new.
//
// Who still holds something stays: the new lineage has declared its boot dead, and knows of nothing here. Nobody would
// stop it any more.
#include "actors/env/plant.hpp"
#include "actors/node/root.hpp"
#include "actors/resource/messages.hpp"
#include "actors/watchdog/watchdog.hpp"
#include "messages/types/backoff.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace troupe::node {

namespace {

constexpr duration asks_for = std::chrono::seconds{15};    // longer than a link waits between two handshakes
constexpr duration asks_seldom = std::chrono::minutes{10}; // at most between two times

bool may_step_aside(const root_actor* self) {
  auto& state = self->state;
  return state.ledger && state.replica && state.genesis_durable && state.configuration && !state.leaving &&
         !state.yielding;
}

void step_aside(root_actor* self, const node_name& because_of) {
  auto& state = self->state;
  say(self, env::log_level::warning,
      fmt::format("{} has a different cluster lineage: checking whether `troupe recover` was run", because_of.text));
  state.heirs.clear();
  for (auto& n : state.configuration->nodes)
    if (n.name != state.options.name) state.heirs.push_back(n.name);
  stop_cluster(self);
  state.old = std::exchange(state.formed, std::nullopt);
  state.genesis_durable = false;
  state.seek_at = env::now_of(self);
  state.asks_until = env::now_of(self) + asks_for;
  self->send(state.links, links::terms_changed{{}, session_id{}});
}

// An armed watchdog would reset the machine when nobody feeds it.
void let_go_and_step_aside(root_actor* self, const node_name& because_of) {
  auto go = [self, because_of] {
    if (!may_step_aside(self)) return;
    step_aside(self, because_of);
    rearm(self);
  };
  auto guard = find_service(self, service::watchdog);
  if (!guard) return go();
  self->request(guard, asks_for, watchdog::let_go{}).then([go] { go(); }, [](const caf::error&) {});
}

void unless_it_holds(root_actor* self, const node_name& because_of) {
  auto executor = find_service(self, service::executor);
  if (!executor) return;
  self->request(executor, asks_for, resource::ask_executor{})
      .then(
          [self, because_of](const resource::executor_activity& told) {
            if (!told.holds) let_go_and_step_aside(self, because_of);
          },
          [](const caf::error&) {});
}

} // namespace

void on_other_lineage(root_actor* self, const links::other_lineage& at_the_door) {
  auto& state = self->state;
  auto now = env::now_of(self);
  if (state.env->planted(plant::ignore_recovery)) return;
  if (!may_step_aside(self) || now < state.heir_at) return;
  auto& nodes = state.configuration->nodes;
  if (std::ranges::find(nodes, at_the_door.who, &config::node::name) == nodes.end()) return;
  state.heir_at = now + asks_for;
  self->request(state.replica, asks_for, consensus::ask_status{})
      .then(
          [self, who = at_the_door.who](const consensus::replica_status& s) {
            if (s.leader.empty()) unless_it_holds(self, who);
          },
          [](const caf::error&) {});
}

bool takes_place_of(const genesis& next, const genesis& old) {
  return next.recovered && std::ranges::find(next.recovered->after, old.lineage) != next.recovered->after.end();
}

void on_succession_time(root_actor* self) {
  auto& state = self->state;
  auto now = env::now_of(self);
  if (!state.old || now < state.asks_until) return;
  say(self, env::log_level::info, "no node reports a recovery of this cluster: keeping the local state");
  state.formed = std::exchange(state.old, std::nullopt);
  state.heir_pause = next_backoff(state.heir_pause, asks_seldom);
  state.heir_at = now + state.heir_pause;
  on_genesis_durable(self); // it always was
}

} // namespace troupe::node
