// The kernel ends a leave with the node's session, so the result does not depend on a leader after it.
#include "actors/cluster/holdings.hpp"
#include "actors/cluster/operations/kind_rules.hpp"
#include "messages/causes/kinds.hpp"

namespace troupe::cluster::rules {

objection prepare(const state& s, const operations::leave& what, operations::record& r) {
  if (member_of(s, what.node) == nullptr) return operations::cause{name_of(cause_kind::unknown_node), what.node};
  const auto session = acting_session(s, what.node);
  if (!session) return operations::cause{name_of(cause_kind::node_offline), what.node};
  r.step = operations::leave_progress{.session = *session};
  return std::nullopt;
}

void follow(transaction& t, const command::command&, const operations::leave& what, operations::record& r) {
  const auto* m = member_of(t.now(), what.node);
  const auto session = std::get<operations::leave_progress>(r.step).session;
  if (m == nullptr || is_lost_or_dead(*m) || m->boot.value > session.value) // both are indexes of joins
    r.result = {operations::ending::failed, {name_of(cause_kind::node_lost), what.node}};
  else if (m->session != session) // the command may have reported success, and nothing else shows that the node stays
    r.result = {operations::ending::failed, {name_of(cause_kind::daemon_restarted), what.node}, r.admitted};
  else if (std::holds_alternative<left>(m->here) || std::holds_alternative<detached>(m->here))
    r.result = operations::final_result{operations::ending::succeeded};
}

} // namespace troupe::cluster::rules
