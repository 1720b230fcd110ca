// A node returns after `troupe recover` has continued the cluster from another node's log, under a new lineage.
//
// A node checks for this when it has no leader, holds no resource, and rejects a handshake from a member with another
// lineage. It stops its cluster actors and asks the members for their lineage. If that lineage has replaced its own, it
// discards its journal and joins like a new node. Otherwise it resumes, and repeats the check with backoff. It sends
// nothing else during the check, because a message of the old lineage must not count in the new one.
//
// A node that holds a resource does not join. The new lineage counts its boot as fenced and has no record of the
// resource, so nothing would stop the resource.
//
// A failed request ends the check. A later rejected handshake starts it again.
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
  const auto& own = self->state.self;
  if (is_importing(self->state) && own &&
      own->boot_mark != self->state.env->host.boot) // it has run nothing in this boot
    return let_go_and_step_aside(self, because_of);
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
