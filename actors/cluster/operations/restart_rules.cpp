// The kernel notes which instances have stopped, and aborts at once. The leader takes the steps and stores the result.
#include "actors/cluster/holdings.hpp"
#include "actors/cluster/operations/kind_rules.hpp"
#include "actors/cluster/requests/restarts.hpp"
#include "messages/causes/kinds.hpp"

namespace troupe::cluster::rules {

namespace restart_rules_detail {

objection objection_to(const state& s, const command::directive& request) {
  const resource_name subject{request.subject};
  if (restarted_resources(s, request.subject).empty())
    return operations::cause{.kind = name_of(cause_kind::unknown_resource), .resource = subject};
  if (!request.node.empty() && member_of(s, request.node) == nullptr)
    return operations::cause{.kind = name_of(cause_kind::unknown_node), .node = request.node};
  const auto because_of = [&](cause_kind kind) { return operations::cause{name_of(kind), request.node, subject}; };
  switch (check_restart(s, request)) {
  case refusal::none: return std::nullopt;
  case refusal::too_large: return because_of(cause_kind::too_many_instances);
  case refusal::act_open: return because_of(cause_kind::restart_in_progress);
  case refusal::not_held: return because_of(cause_kind::not_running);
  case refusal::wrong_phase: return because_of(cause_kind::unmanaged);
  default: break;
  }
  auto p = begin_restart(s, request);
  note_restart_progress(s, p);
  return operations::cause{.kind = name_of(cause_kind::node_offline), .node = p.node, .resource = subject};
}

} // namespace restart_rules_detail

objection prepare(const state& s, const operations::restart& what, operations::record& r) {
  const command::directive request{
      .kind = command::directive_kind::restart, .subject = what.subject, .node = what.node};
  if (auto why = restart_rules_detail::objection_to(s, request)) return why;
  auto p = begin_restart(s, request);
  for (const auto& each : p.awaited) r.reserved.resources.push_back(each.resource);
  r.step = std::move(p);
  return std::nullopt;
}

void follow(transaction& t, const command::command&, const operations::restart&, operations::record& r) {
  auto& p = std::get<command::restart_progress>(r.step);
  if (p.state != command::restart_state::running) return;
  if (r.cancelled_by.empty()) return note_restart_progress(t.now(), p);
  end_as_cancelled(r);
}

} // namespace troupe::cluster::rules
