// The questions about an operation's progress that depend on its causes.
#include "messages/causes/kinds.hpp"
#include "messages/operations/revoke_ticket.hpp"
#include "messages/operations/rolling_update.hpp"

namespace troupe::operations {

std::optional<cause> unfenced_holders(const revocation_progress& p) {
  if (!p.unconfirmed.empty()) return cause{.kind = name_of(cause_kind::holder_not_confirmed), .nodes = p.unconfirmed};
  if (!p.unfenceable.empty()) return cause{.kind = name_of(cause_kind::holder_unfenceable), .nodes = p.unfenceable};
  return std::nullopt;
}

rolling_task task_of(const rolling_update_progress& p, const std::optional<cause>& waits_for) {
  using command::rolling_step;
  if (p.fenced) return rolling_task::none;
  if (p.step == rolling_step::check && p.client == command_state::none) return rolling_task::log_in;
  if (p.step == rolling_step::command && p.client == command_state::logged_in) return rolling_task::start_command;
  if (p.client == command_state::running && p.step == rolling_step::command) return rolling_task::run_command;
  const bool asks =
      waits_for && (waits_for->kind == cause_kind::shutdown_check || waits_for->kind == cause_kind::reserved_for_check);
  return asks && p.online_since && !p.stays_up ? rolling_task::check_shutdown : rolling_task::none;
}

} // namespace troupe::operations
