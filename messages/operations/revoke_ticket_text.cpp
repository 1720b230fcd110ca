#include "messages/causes/kinds.hpp"
#include "messages/operations/text.hpp"
#include "messages/types/text.hpp"

#include <fmt/format.h>

namespace troupe::operations {

description describe(const revoke_ticket& what, const revocation_progress& p) {
  description out{.title = "revocation of ticket " + what.ticket,
                  .step = "revoke",
                  .step_text = "revoking the ticket",
                  .name = what.ticket};
  if (!p.fenced.empty()) {
    out.step = "fence";
    out.step_text = "fencing " + join_names(p.fenced);
  }
  return out;
}

std::string explain(const revoke_ticket& what, const cause& c) {
  const auto not_fenced = [&](std::string_view why, std::string_view next) {
    return fmt::format("ticket {} is revoked, but its resources were active on {}, and {}. They are stopped without "
                       "fencing. {}",
                       what.ticket, join_names(c.nodes), why, next);
  };
  if (c.kind == cause_kind::unknown_ticket)
    return "there is no ticket '" + what.ticket + "'. Run `troupe ticket` to list the tickets";
  if (c.kind == cause_kind::holder_not_fenced) return c.node.text + " is not yet fenced";
  if (c.kind == cause_kind::holder_being_fenced)
    return "the fence request has ended, but an attempt that has begun may still power off " + c.node.text;
  if (c.kind == cause_kind::holder_fencing_ended)
    return fmt::format("the fencing of {} was cancelled. Check `troupe history`", join_names(c.nodes));
  if (c.kind == cause_kind::holder_not_confirmed)
    return not_fenced("you have not confirmed fencing there",
                      "Run `troupe ticket revoke " + what.ticket + "` again to fence the nodes that still run them");
  if (c.kind == cause_kind::holder_unfenceable)
    return not_fenced("no fence device or no other node can power that off",
                      "Check `troupe status` before you grant the ticket elsewhere");
  return {};
}

void project_event(const revoke_ticket& what, const record& after, entry_kind by, console::event_data& entry) {
  if (by != entry_kind::requested || (after.result && after.result->how == ending::refused)) return;
  entry = {.kind = console::event_kind::ticket_changed,
           .nodes = std::get<revocation_progress>(after.step).fenced,
           .name = what.ticket,
           .value = "revoked"};
}

} // namespace troupe::operations
