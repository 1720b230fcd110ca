// Findings about what starts resources outside the cluster. systemd is asked seldom, and nobody waits for its answer.
#include "actors/resource/executor.hpp"
#include "messages/findings/kinds.hpp"

#include <algorithm>
#include <utility>

namespace troupe::resource {

namespace {

bool runs_here(executor_actor* self, const resource_name& r) {
  auto held = self->state.view->holdings();
  return std::any_of(held.begin(), held.end(), [&](auto& h) { return h.what.resource == r; });
}

console::finding finding_of(executor_actor* self, const agents::systemd::unit_guess& g) {
  bool in_use = g.own || runs_here(self, g.resource); // stopping the unit would stop the resource
  return console::describe(
      {.kind = in_use ? console::finding_kind::unit_enabled : console::finding_kind::unit_conflicts,
       .node = self->state.set.self,
       .resource = g.resource,
       .name = g.unit});
}

console::finding finding_of(executor_actor* self, const unit_look::trigger_of& t) {
  using agents::systemd::trigger_risk;
  if (t.trigger.risk == trigger_risk::left_running)
    return console::describe({.kind = console::finding_kind::service_not_part,
                              .node = self->state.set.self,
                              .resource = t.resource,
                              .name = t.trigger.name});
  const auto kind = t.trigger.risk == trigger_risk::upholds  ? console::finding_kind::unit_upheld
                    : t.trigger.risk == trigger_risk::active ? console::finding_kind::trigger_active
                                                             : console::finding_kind::trigger_enabled;
  return console::describe(
      {.kind = kind, .node = self->state.set.self, .resource = t.resource, .name = t.trigger.name});
}

void ask(executor_actor* self) {
  auto& look = self->state.units;
  look.under_way = true;
  look.outdated = false;
  look.at = env::now_of(self);
  run_in_background(self, ask_boot(look.asked), reply_to<units_shown>(self));
}

bool may_ask_again(executor_actor* self) {
  const auto& look = self->state.units;
  return !look.under_way && !look.asked.empty() && env::now_of(self) - look.at >= least_between_unit_looks;
}

// Watches the units that belong to the resource, and notes its triggers for the second call.
void follow_relations(executor_actor* self, const resource_name& r, const agents::systemd::unit_state& unit) {
  auto& state = self->state;
  const auto triggers = trigger_names(unit);
  for (const auto& related : {std::vector{unit.id}, unit.parts, unit.triggered, unit.triggered_by})
    for (const auto& name : related)
      if (!name.empty()) state.systemd.watch.watch_also(name, r);
  for (const auto& name : triggers)
    if (!state.view->units()->contains(name) && state.units.asked_triggers.size() < agents::systemd::max_asked_units)
      state.units.asked_triggers.push_back({r, unit, {name}});
}

void take_units(executor_actor* self, std::string_view shown) {
  auto& look = self->state.units;
  const auto before = std::exchange(look.found, started_at_boot(look.asked, shown));
  for (auto& g : look.found)
    if (std::find(before.begin(), before.end(), g) == before.end())
      say(self, env::log_level::warning, text_of(finding_of(self, g)));
  const auto states = agents::systemd::read_states(shown);
  for (std::size_t i = 0; i < std::min(states.size(), look.asked.size()); ++i)
    follow_relations(self, look.asked[i].resource, states[i]);
  if (look.asked_triggers.empty()) return look.risky_triggers.clear();
  std::vector<std::string> names;
  for (const auto& t : look.asked_triggers) names.push_back(t.trigger.name);
  look.under_way = true;
  run_in_background(self, agents::systemd::show(names), reply_to<units_shown>(self));
}

void take_triggers(executor_actor* self, std::string_view shown) {
  auto& look = self->state.units;
  auto asked = std::exchange(look.asked_triggers, {});
  const auto before = std::exchange(look.risky_triggers, {});
  const auto states = agents::systemd::read_states(shown);
  for (std::size_t i = 0; i < std::min(states.size(), asked.size()); ++i) {
    auto& t = asked[i];
    t.trigger = judge_trigger(t.unit, t.trigger.name, states[i]);
    if (t.trigger.risk == agents::systemd::trigger_risk::none) continue;
    if (std::ranges::count(before, t.trigger, &unit_look::trigger_of::trigger) == 0)
      say(self, env::log_level::warning, text_of(finding_of(self, t)));
    look.risky_triggers.push_back(std::move(t));
  }
}

} // namespace

void look_at_units(executor_actor* self) {
  auto& state = self->state;
  auto& view = *state.view;
  auto& look = state.units;
  bool quiet = std::holds_alternative<open>(state.mode) && view.here() == standing::active && view.has_looked();
  if (!quiet || look.under_way) return;
  if (look.session == view.session() && look.configuration == view.configured_at()) {
    if (look.outdated && may_ask_again(self)) ask(self);
    return;
  }
  auto guesses = agents::systemd::units_like(view.configuration());
  bool same = look.session == view.session() && guesses == look.asked;
  look.session = view.session();
  look.configuration = view.configured_at();
  look.asked = std::move(guesses);
  if (state.env->has_systemd) state.systemd.watch.watch(view.configuration());
  if (look.asked.empty()) return look.found.clear(), look.risky_triggers.clear();
  if (!same || state.env->has_systemd) ask(self); // the watch has to learn the related units again
}

// A node without systemd says nothing, and nothing is said of it.
void on_units_shown(executor_actor* self, const units_shown& told) {
  auto& look = self->state.units;
  look.under_way = false;
  auto* said = std::get_if<agents::exited>(&told.how);
  const auto shown = said && !said->timed_out && said->status == 0 ? said->output : std::string();
  look.asked_triggers.empty() ? take_units(self, shown) : take_triggers(self, shown);
  look_at_units(self);
}

boot_units told_of_units(executor_actor* self, bool refresh) {
  auto& state = self->state;
  auto& look = state.units;
  boot_units out;
  for (auto& g : look.found) out.findings.push_back(finding_of(self, g));
  for (auto& t : look.risky_triggers) out.findings.push_back(finding_of(self, t));
  if (refresh && !out.findings.empty() && may_ask_again(self)) ask(self);
  out.findings.insert(out.findings.end(), state.copies.found.begin(), state.copies.found.end());
  return out;
}

} // namespace troupe::resource
