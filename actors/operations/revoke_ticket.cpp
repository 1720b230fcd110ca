// The kernel has revoked the ticket and requested the fencing. This core only determines the result.
#include "actors/cluster/fencing/fence_conflicts.hpp"
#include "actors/cluster/holdings.hpp"
#include "actors/cluster/requests/directive_claims.hpp"
#include "actors/operations/core.hpp"
#include "messages/causes/kinds.hpp"

#include <algorithm>

namespace troupe::operations {

// The cluster may go on fencing a lost node for its own reasons.
constexpr duration max_wait_for_attempt = std::chrono::minutes{10};

decision decide(const context& c, const revoke_ticket& what, const revoke_ticket::progress& p) {
  TROUPE_ASSERT(p.boots.size() == p.fenced.size(), "each node is fenced in one boot");
  std::vector<node_name> spared;
  for (std::size_t i = 0; i < p.fenced.size(); ++i) {
    const auto& node = p.fenced[i];
    const auto* m = cluster::member_of(c.state, node);
    const cluster::directive_key key{command::directive_kind::fence, node.text};
    if (cluster::find_claim(c.state, key, {command::origin_kind::ticket, what.ticket}) != nullptr) {
      if (auto ended = interruption(c)) return ending_with(std::move(*ended));
      return waiting({.kind = name_of(cause_kind::holder_not_fenced), .node = node});
    }
    const bool is_fenced = m == nullptr || (m->dead_up_to && *m->dead_up_to >= p.boots[i]);
    if (!is_fenced && std::ranges::count(p.stopped, node) == 0) spared.push_back(node);
  }
  for (const auto& node : spared) {
    if (!cluster::is_being_fenced(c.state, node)) continue;
    const cause why{.kind = name_of(cause_kind::holder_being_fenced), .node = node};
    const bool overdue = (c.operation.deadline && c.seen.now >= *c.operation.deadline) ||
                         waited_for(c, why.kind) >= max_wait_for_attempt;
    return overdue ? ending_with({ending::timed_out, why, true}) : waiting(why);
  }
  if (!spared.empty())
    return ending_with({ending::cancelled, {.kind = name_of(cause_kind::holder_fencing_ended), .nodes = spared}});
  if (auto unfenced = unfenced_holders(p)) return ending_with({ending::failed, std::move(*unfenced)});
  return ending_with({});
}

forecast preview(const context&, const revoke_ticket&, const revoke_ticket::progress& p) {
  return {.step = p};
}

} // namespace troupe::operations
