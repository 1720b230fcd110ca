#include "actors/cluster/holdings.hpp"
#include "actors/cluster/operations/kind_rules.hpp"
#include "messages/causes/kinds.hpp"

#include <algorithm>

namespace troupe::cluster::rules {

objection prepare(const state& s, const operations::remove_node& what, operations::record& r) {
  using operations::cause;
  if (member_of(s, what.node) == nullptr) return cause{name_of(cause_kind::unknown_node), what.node};
  if (s.config().value.nodes.size() == 1) return cause{name_of(cause_kind::only_node), what.node};
  if (what.node == r.origin) return cause{name_of(cause_kind::own_node), what.node}; // its client would get no result
  return std::nullopt;
}

// The kernel ends the removal, so it can never apply to a new node with the same name.
void follow(transaction& t, const command::command&, const operations::remove_node& what, operations::record& r) {
  const auto& s = t.now();
  auto& p = std::get<operations::removal_progress>(r.step);
  const bool configured = member_of(s, what.node) != nullptr;
  if (!configured) p.step = operations::removal_step::release_vote;
  if (p.step != operations::removal_step::release_vote) return;
  if (configured || std::ranges::count(s.constitution().voters, what.node, &voter::node) == 0)
    r.result = operations::final_result{operations::ending::succeeded};
}

} // namespace troupe::cluster::rules
