// What systemd starts at boot beside the cluster: one program, seldom, whose answer nobody waits for.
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

void ask(executor_actor* self) {
  auto& state = self->state;
  auto& look = state.units;
  look.under_way = true;
  look.at = env::now_of(self);
  auto call = ask_boot(look.asked);
  call.timeout = unit_look_timeout;
  call.grace = kill_grace;
  agents::scope_name scope{unit_looks, std::to_string(state.last_life) + "." + std::to_string(++look.number)};
  state.env->processes.run(scope, std::move(call),
                           [here = caf::actor_cast<caf::actor_addr>(self)](agents::outcome how) {
                             if (auto alive = caf::actor_cast<caf::actor>(here))
                               caf::anon_send(alive, units_shown{std::move(how)});
                           });
}

} // namespace

void look_at_units(executor_actor* self) {
  auto& state = self->state;
  auto& view = *state.view;
  auto& look = state.units;
  bool quiet = std::holds_alternative<open>(state.mode) && view.here() == standing::active && view.has_looked();
  if (!quiet || look.under_way) return;
  if (look.session == view.session() && look.configuration == view.configured_at()) return;
  auto guesses = agents::systemd::units_like(view.configuration());
  bool same = look.session == view.session() && guesses == look.asked;
  look.session = view.session();
  look.configuration = view.configured_at();
  look.asked = std::move(guesses);
  if (look.asked.empty()) return look.found.clear();
  if (!same) ask(self);
}

// A node without systemd says nothing, and nothing is said of it.
void on_units_shown(executor_actor* self, const units_shown& told) {
  auto& look = self->state.units;
  look.under_way = false;
  auto* said = std::get_if<agents::exited>(&told.how);
  auto before = std::exchange(look.found, {});
  if (said && !said->timed_out && said->status == 0) look.found = started_at_boot(look.asked, said->output);
  for (auto& g : look.found)
    if (std::find(before.begin(), before.end(), g) == before.end())
      say(self, env::log_level::warning, text_of(finding_of(self, g)));
  look_at_units(self);
}

boot_units told_of_units(executor_actor* self) {
  auto& look = self->state.units;
  boot_units out;
  for (auto& g : look.found) out.findings.push_back(finding_of(self, g));
  bool old = env::now_of(self) - look.at >= least_between_unit_looks;
  if (!look.found.empty() && !look.under_way && old) ask(self);
  return out;
}

} // namespace troupe::resource
