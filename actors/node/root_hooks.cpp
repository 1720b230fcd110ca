#include "actors/node/root_hooks.hpp"

namespace troupe::node {

caf::actor spawn_hooks(root_actor* self, bool is_restart) {
  auto& state = self->state;
  address::hook_settings s{state.options.name,
                           state.ledger,
                           caf::actor_cast<caf::actor_addr>(self),
                           agents::base_environment(state.options.resource_agents.variables),
                           {}};
  if (!is_restart)
    for (const auto& [name, status] : state.addresses.addresses) s.established.insert(name);
  state.hooks = {};
  auto hooks = address::spawn_hooks(self, state.env, state.directory, std::move(s));
  if (state.leaving) self->send(hooks, address::daemon_leaves{});
  self->send(hooks, state.track_results);
  self->send(hooks, state.addresses);
  return hooks;
}

// The node first ends its part in the cluster, as its exit would. So no other node waits for a hook, and no resource
// can start here meanwhile.
void exit_after_hooks(root_actor* self) {
  auto& state = self->state;
  if (std::exchange(state.waits_for_hooks, true)) return;
  const auto exit = [self] { end(self, caf::exit_reason::user_shutdown); };
  auto hooks = state.services.extract(service::hooks);
  if (hooks.empty()) return exit();
  state.leaving = leaving_step::waving;
  state.seen.reset();
  state.yielding.reset();
  stop_cluster(self);
  // The actor limits the wait.
  self->request(hooks.mapped(), caf::infinite, address::finish_hooks{})
      .then([exit](address::hooks_finished) { exit(); }, [exit](const caf::error&) { exit(); });
  state.services.insert(std::move(hooks));
}

} // namespace troupe::node
