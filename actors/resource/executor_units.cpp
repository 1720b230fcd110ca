// Findings about what starts resources outside the cluster. systemd is asked seldom, and nobody waits for its answer.
#include "actors/resource/executor.hpp"
#include "agents/systemd/resource_units.hpp"
#include "messages/findings/kinds.hpp"

#include <algorithm>
#include <utility>

namespace troupe::resource {

namespace {

bool runs_here(executor_actor* self, const resource_name& r) {
  auto held = self->state.view->holdings();
  return std::any_of(held.begin(), held.end(), [&](auto& h) { return h.what.resource == r; });
}

// Where the resource runs, `disable --now` might stop it.
console::finding finding_of(executor_actor* self, const agents::systemd::unit_guess& g) {
  const auto in_use = g.unit + " starts at boot. Run `systemctl disable " + g.unit + "`";
  return console::describe({.kind = console::finding_kind::unit_conflicts,
                            .node = self->state.set.self,
                            .resource = g.resource,
                            .name = g.unit,
                            .cause = runs_here(self, g.resource) ? in_use : ""});
}

console::finding finding_of(executor_actor* self, const agents::systemd::obstacle& o) {
  const bool is_loose = o.kind == agents::systemd::obstacle_kind::loose_service;
  return console::describe(
      {.kind = is_loose ? console::finding_kind::service_not_part : console::finding_kind::unit_enabled,
       .node = self->state.set.self,
       .resource = self->state.units.exclusive.at(o.unit),
       .name = o.culprit,
       .cause = is_loose ? "" : text_of(o)});
}

void ask(executor_actor* self) {
  auto& look = self->state.units;
  look.under_way = true;
  look.at = env::now_of(self);
  run_in_background(self, ask_boot(look.asked), env::reply_as<units_shown>(self));
}

bool may_ask_again(executor_actor* self) {
  const auto& look = self->state.units;
  return !look.under_way && !look.asked.empty() && env::now_of(self) - look.at >= least_between_unit_looks;
}

// Watches the units that belong to the resource.
void follow_relations(executor_actor* self, const resource_name& r, const agents::systemd::unit_state& unit) {
  for (const auto& related : {std::vector{unit.id}, unit.parts, unit.triggered, unit.triggered_by})
    for (const auto& name : related)
      if (!name.empty()) self->state.systemd.watch.watch_also(name, r);
}

void take_units(executor_actor* self, std::string_view shown) {
  auto& look = self->state.units;
  auto found = started_at_boot(look.asked, shown);
  std::erase_if(found, [](const auto& g) { return g.own; });
  const auto before = std::exchange(look.found, std::move(found));
  for (auto& g : look.found)
    if (std::find(before.begin(), before.end(), g) == before.end())
      say(self, env::log_level::warning, text_of(finding_of(self, g)));
  const auto states = agents::systemd::read_states(shown);
  for (std::size_t i = 0; i < std::min(states.size(), look.asked.size()); ++i)
    follow_relations(self, look.asked[i].resource, states[i]);
}

void begin_survey(executor_actor* self) {
  auto& look = self->state.units;
  agents::systemd::survey_scope scope{.covered = agents::systemd::covered_units(self->state.view->configuration())};
  scope.filesystems = agents::systemd::single_filesystems(self->state.view->configuration());
  look.exclusive = agents::systemd::exclusive_units(self->state.view->configuration(), self->state.set.self);
  for (const auto& [unit, resource] : look.exclusive)
    if (scope.exclusive.size() < agents::systemd::max_asked_units) scope.exclusive.insert(unit);
  look.survey.emplace(std::move(scope));
}

// If systemd has not answered, the last findings stay.
void continue_survey(executor_actor* self) {
  auto& look = self->state.units;
  if (auto call = look.survey->next()) {
    look.under_way = true;
    return run_in_background(self, std::move(*call), env::reply_as<units_shown>(self));
  }
  const auto done = *std::exchange(look.survey, std::nullopt);
  if (done.failed()) return;
  const auto before = std::exchange(look.obstacles, {});
  for (const auto& o : done.obstacles()) {
    auto f = finding_of(self, o);
    if (std::ranges::count(look.obstacles, f.name, &console::finding::name) > 0) continue;
    if (std::ranges::count(before, f) == 0) say(self, env::log_level::warning, text_of(f));
    look.obstacles.push_back(std::move(f));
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
    if (state.env->has_systemd && may_ask_again(self) && env::now_of(self) - look.at >= unit_look_interval) ask(self);
    return;
  }
  auto guesses = agents::systemd::units_like(view.configuration());
  bool same = look.session == view.session() && guesses == look.asked;
  look.session = view.session();
  look.configuration = view.configured_at();
  look.asked = std::move(guesses);
  if (state.env->has_systemd) state.systemd.watch.watch(view.configuration());
  if (look.asked.empty()) return look.found.clear(), look.obstacles.clear();
  if (!same || state.env->has_systemd) ask(self); // the watch has to learn the related units again
}

// A node without systemd says nothing, and nothing is said of it.
void on_units_shown(executor_actor* self, const units_shown& told) {
  auto& look = self->state.units;
  look.under_way = false;
  if (look.survey) {
    look.survey->ended(told.how);
  } else {
    auto* said = std::get_if<agents::exited>(&told.how);
    const auto shown = said && !said->timed_out && said->status == 0 ? said->output : std::string();
    take_units(self, shown);
    if (!shown.empty()) begin_survey(self);
  }
  if (look.survey) continue_survey(self);
  look_at_units(self);
}

boot_units told_of_units(executor_actor* self, bool refresh) {
  auto& state = self->state;
  auto& look = state.units;
  boot_units out;
  for (auto& g : look.found) out.findings.push_back(finding_of(self, g));
  out.findings.insert(out.findings.end(), look.obstacles.begin(), look.obstacles.end());
  if (refresh && !out.findings.empty() && may_ask_again(self)) ask(self);
  out.findings.insert(out.findings.end(), state.copies.found.begin(), state.copies.found.end());
  return out;
}

} // namespace troupe::resource
