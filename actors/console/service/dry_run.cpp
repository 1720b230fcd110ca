#include "actors/console/service/dry_run.hpp"

#include "actors/cluster/ledger/cluster_clock.hpp"
#include "actors/cluster/ledger/ledger_parts.hpp"
#include "actors/cluster/rules/request_effect.hpp"
#include "actors/cluster/trust/restrictions.hpp"
#include "actors/console/service/caller_steps.hpp"
#include "actors/threads/offload.hpp"
#include "messages/causes/kinds.hpp"
#include "messages/config/trust.hpp"

namespace troupe::console::serving {

namespace dry_run_steps {

struct progress {
  ask_plan asked;
  std::vector<ordered> outcomes{};
};
using progress_ptr = std::shared_ptr<progress>;

void finish(caller_actor* self, const progress_ptr& run, answer last) {
  self->state.trial.reset();
  if (auto* plan = std::get_if<plan_answer>(&last)) plan->tried = std::move(run->outcomes);
  reply_with_own_effect(self, std::move(last), std::move(run->asked.tried));
}

// A plan assumes that every retry succeeds. The steps that a fencing or a cleanup makes possible are still its effect.
void keep_steps_of(const change_request& tried, plan_answer& anyway) {
  const auto is_fencing = [](const step_line& s) { return s.kind == step_kind::fence; };
  if (const auto* asked = std::get_if<fence>(&tried)) {
    if (std::ranges::any_of(anyway.steps, [&](const auto& s) { return is_fencing(s) && s.node == asked->target; }))
      anyway.steps.clear();
  } else if (std::holds_alternative<command::cleanup>(std::get<order>(tried).what)) {
    if (std::ranges::none_of(anyway.steps, is_fencing)) anyway.steps.clear();
  }
}

// A refused command leaves the copy as it was, so the later ones can still be tried.
void try_next(caller_actor* self, const progress_ptr& run) {
  if (run->outcomes.size() == run->asked.tried.size()) {
    if (run->asked.only_outcomes) {
      plan_answer empty;
      empty.version = self->state.trial->copy->version_of(cluster::configuration_key{});
      return finish(self, run, std::move(empty));
    }
    return carry_out_step(self, ask_plan{}, [self, run](answer plan) { finish(self, run, std::move(plan)); });
  }
  auto& next = run->asked.tried[run->outcomes.size()];
  const auto* fencing = std::get_if<fence>(&next); // keep_steps_of() still needs its target
  auto step = fencing != nullptr ? request(*fencing) : request(std::move(std::get<order>(next)));
  carry_out_step(self, std::move(step), [self, run](answer a) {
    auto* done = std::get_if<ordered>(&a);
    if (done == nullptr) return finish(self, run, std::move(a));
    run->outcomes.push_back(std::move(*done));
    try_next(self, run);
  });
}

void begin_on_copy(caller_actor* self, const progress_ptr& run, const cluster::state_is& present) {
  const auto trial = std::make_shared<trial_state>(trial_state{.now = present.now});
  threads::offload(
      self, [trial, whole = present.whole] { trial->copy = std::make_shared<cluster::state>(*whole); },
      [self, run, trial] {
        self->state.trial = *trial;
        try_next(self, run);
      });
}

} // namespace dry_run_steps

void reply_with_own_effect(caller_actor* self, answer a, std::vector<change_request> tried) {
  const auto out = std::make_shared<answer>(std::move(a));
  auto* preview = std::get_if<operation_preview>(out.get());
  auto* plan = preview != nullptr ? &preview->plan : std::get_if<plan_answer>(out.get());
  if (plan == nullptr ||
      (plan->steps.empty() && plan->waits.empty() && plan->others.empty() && plan->conflicts.empty()))
    return reply(self, std::move(*out));
  carry_out_step(self, ask_plan{}, [self, out, plan, tried = std::move(tried)](answer present) {
    if (auto* anyway = std::get_if<plan_answer>(&present)) {
      for (const auto& each : tried) dry_run_steps::keep_steps_of(each, *anyway);
      subtract(*plan, *anyway);
    }
    reply(self, std::move(*out));
  });
}

// The tick waits for quorum as the real request would, and brings this node's state up to date.
void answer_dry_run(caller_actor* self, ask_plan asked) {
  const auto run = std::make_shared<dry_run_steps::progress>(dry_run_steps::progress{std::move(asked)});
  submit_then(self, command::tick{}, {}, [self, run](const outcome&) {
    with_cluster_parts(self, [self, run](const node::node_parts& parts) {
      self->request(parts.ledger, part_patience, cluster::ask_state{})
          .then([self, run](const cluster::state_is& s) { dry_run_steps::begin_on_copy(self, run, s); }, fail(self));
    });
  });
}

command::command as_logged(const caller_actor* self, node::operator_command said, const cluster::state& s, stamp now) {
  now = std::max(now, s.now());
  command::command c;
  c.from.why = said.why;
  c.from.causes = std::move(said.causes);
  c.from.by = {self->state.set.self, said.user};
  c.from.level = s.constitution().level;
  c.what = std::move(said.what);
  cluster::dates_to_cluster_time(c, self->state.env->calendar.now(), now);
  c.from.at = now;
  return c;
}

void apply_to_copy(caller_actor* self, node::operator_command said,
                   std::function<void(const cluster::told_outcome&)> then) {
  const auto& state = self->state;
  const auto copy = state.trial.value().copy;
  const auto c = std::make_shared<command::command>(as_logged(self, std::move(said), *copy, state.trial->now));
  if (auto why = cluster::ledger_parts::why_not_yet(*copy, c->what); !why.empty())
    return reply(self, failed{cut(std::move(why), max_shown), because(refusal_kind::failed)});
  if (config::is_restricted(copy->config().value, state.set.self) && !cluster::only_concerns_author(*copy, *c))
    return then({{copy->index(), refusal::not_allowed}});
  // Offloading also keeps a long series of commands from growing the stack.
  const auto effect = std::make_shared<cluster::request_effect>();
  threads::offload(
      self, [copy, c, effect] { *effect = cluster::apply_request(*copy, *c); },
      [effect, use = std::move(then)] { use({effect->done.answer, effect->unchanged}); });
}

} // namespace troupe::console::serving
