#include "tools/troupe/compat/level_9/crm_restart.hpp"

namespace troupe::agent_commands {

bool restart_by_directive(session& s, const std::string& subject, const node_name& node, duration timeout) {
  const auto incomplete = [&] {
    return command_error(error, "the restart of " + subject + " did not complete. Run `troupe why " + subject + "`.");
  };
  const auto since = s.cluster().index;
  s.direct({.kind = command::directive_kind::restart, .subject = subject, .node = node});
  const bool done = s.poll(timeout, [&] {
    const auto* d = s.directive(command::directive_kind::restart, subject);
    if (d != nullptr && d->restart && d->restart->state != command::restart_state::running) throw incomplete();
    return d == nullptr;
  });
  if (!done) return false;
  // A cancelled restart has no record, like one that has succeeded.
  for (const auto& e : s.ask<console::event_list>(console::ask_history{console::max_history, {{subject}}}).events)
    if (e.index > since && e.data.kind == console::event_kind::restart_cancelled && e.refused == refusal::none)
      throw incomplete();
  return true;
}

} // namespace troupe::agent_commands
