// Keeps the gates of this machine (agents/systemd/gate.hpp) in line with the configuration. No action waits for that.
#include "actors/resource/executor.hpp"
#include "agents/systemd/resource_units.hpp"
#include "agents/text.hpp"
#include "messages/config/node_kinds.hpp"

namespace troupe::resource {

// A removed resource keeps its gate until it has stopped, because Upholds= would otherwise start it again.
static agents::systemd::gate_list wanted_gates(executor_actor* self) {
  auto& state = self->state;
  const auto& c = state.view->configuration();
  agents::systemd::gate_list out;
  state.gates.awaits_stop = false;
  if (config::is_witness(c, state.set.self)) return out;
  for (const auto& unit : agents::systemd::units_of(c)) out[unit] = false;
  for (const auto& [unit, resource] : agents::systemd::exclusive_units(c, state.set.self)) out[unit] = true;
  for (const auto& h : state.view->holdings()) {
    const auto& r = *h.how.definition;
    if (r.agent.standard == "systemd")
      state.gates.awaits_stop |=
          out.emplace(agents::systemd::unit_name(r.agent.type), r.managed && !h.how.copies).second;
  }
  return out;
}

// Only a node with a session has caught up with the log. Until then, the gates of the boot stay.
void keep_gates(executor_actor* self) {
  auto& state = self->state;
  auto& gates = state.gates;
  if (state.set.gate.program.empty() || state.view->here() != standing::active) return;
  if (gates.configuration != state.view->configured_at() || gates.awaits_stop) {
    gates.configuration = state.view->configured_at();
    gates.wanted = wanted_gates(self);
  }
  if (gates.under_way || gates.applied == gates.wanted) return;
  if (env::now_of(self) < gates.retry_at) return state.alarm.set(self, gates.retry_at);
  gates.under_way = true;
  gates.applied = gates.wanted;
  run_in_background(self, set_gates(state.set.gate, gates.wanted), env::reply_as<gates_set>(self));
}

void on_gates_set(executor_actor* self, const gates_set& told) {
  auto& gates = self->state.gates;
  gates.under_way = false;
  const auto* said = std::get_if<agents::exited>(&told.how);
  const bool had_failed = std::exchange(gates.has_failed, said == nullptr || said->timed_out || said->status != 0);
  if (!gates.has_failed) return;
  gates.applied.reset();
  gates.retry_at = env::now_of(self) + retry_gates_after;
  if (had_failed) return;
  const auto error = said != nullptr ? agents::sentence(said->error_output) : std::string();
  say(self, env::log_level::warning,
      "cannot update the gates of the cluster's units, retrying: " +
          (error.empty() ? self->state.set.gate.program + " did not run to its end" : error));
}

} // namespace troupe::resource
