#include "actors/operations/coordinator.hpp"

#include "actors/cluster/ledger/messages.hpp"

namespace troupe::operations {

namespace coordinator_detail {

void go_on(coordinator_actor* self);

void propose(coordinator_actor* self, evaluation& decided) {
  auto& state = self->state;
  const auto now = env::now_of(self);
  if (!decided.advance || (decided.is_minor && now < state.next_minor_update)) return;
  state.next_minor_update = now + minor_update_interval;
  const command::provenance from{.causes = {decided.advance->id},
                                 .why = reason::operator_request,
                                 .by = {state.parts.self},
                                 .client = state.client,
                                 .sequence = ++state.sequence};
  self->send(state.parts.ledger, cluster::propose_now{{{from, std::move(*decided.advance)}}});
  state.awaits_outcome = now + outcome_patience;
}

void evaluate_next(coordinator_actor* self, log_index id) {
  auto& state = self->state;
  state.last = id;
  state.evaluating = true;
  const auto began = env::now_of(self);
  evaluate_operation(self, state.parts, id, state.client.value ^ id.value, [self, began](result<evaluation> decided) {
    const auto now = env::now_of(self);
    self->state.evaluating = false;
    // The plan of a large cluster is expensive, so operator queries get as much time on the worker threads.
    self->state.earliest_round = now + std::min(now - began, outcome_patience);
    // A round follows each commit, before the last voter has answered. With regular commits, every round would.
    if (decided && decided->is_provisional) self->state.round_interval = provisional_interval;
    if (decided) propose(self, *decided);
    go_on(self);
  });
}

void go_on(coordinator_actor* self) {
  auto& state = self->state;
  const auto now = env::now_of(self);
  if (state.evaluating || state.open.empty()) return;
  if (state.awaits_outcome && now < *state.awaits_outcome) return state.alarm.set(self, state.awaits_outcome);
  state.awaits_outcome.reset();
  if (const auto next = state.open.upper_bound(state.last); next != state.open.end()) return evaluate_next(self, *next);
  const auto due = std::max(state.earliest_round, state.changed ? now : state.round_began + state.round_interval);
  if (now < due) return state.alarm.set(self, due);
  state.changed = false;
  state.round_began = now;
  state.round_interval = evaluation_interval;
  evaluate_next(self, *state.open.begin());
}

void follow_delta(coordinator_state& state, const cluster::delta& d) {
  state.changed = true;
  for (const auto& each : d.changes) {
    const auto* row = std::get_if<cluster::row_change<cluster::operation_key>>(&each);
    if (row == nullptr) continue;
    if (row->now && !row->now->value.result)
      state.open.insert(row->key.id);
    else
      state.open.erase(row->key.id);
  }
  for (const auto& told : d.told)
    if (told.client == state.client && told.sequence == state.sequence) state.awaits_outcome.reset();
}

} // namespace coordinator_detail

caf::behavior coordinator(coordinator_actor* self, env::environment* env, evaluator_parts parts) {
  using namespace coordinator_detail;
  self->publish(parts.directory, parts.path, "coordinator");
  self->state.parts = std::move(parts);
  self->state.client = client_id{env->entropy.number() | 1};
  self->send(self->state.parts.ledger, cluster::watch_state{caf::actor_cast<caf::actor>(self)});
  return {
      [=](const cluster::state_is& s) {
        self->state.open.clear();
        for (const auto* r : cluster::open_operations(*s.whole)) self->state.open.insert(r->id);
        self->state.changed = true;
        go_on(self);
      },
      [=](const cluster::state_changed& c) {
        follow_delta(self->state, *c.what);
        go_on(self);
      },
      [](const cluster::leader_is&) {},    // the root stops this actor when the node no longer leads
      [](const cluster::not_proposed&) {}, // the step is decided again after outcome_patience
      [=](env::wake w) {
        if (self->state.alarm.rang(w)) go_on(self);
      },
  };
}

} // namespace troupe::operations
