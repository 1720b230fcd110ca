// Order constraints while probes are outstanding. These rules apply to adoption only: a probe found the instance, or
// the other resource is new. The probes of a node that rejoins do not delay a failover.
#include "actors/supervisor/actions/situation.hpp"
#include "actors/supervisor/placement/adoption.hpp"

#include <algorithm>

namespace troupe::supervisor {

std::optional<node_name> situation::may_be_found(const resource_name& r, const node_name& only_on,
                                                 bool by_found) const {
  const auto& inventories = s_.all<cluster::inventory_key>();
  if (inventories.empty() || context_.plants.unprobed_is_stopped) return std::nullopt;
  bool unplaced = undecided(r);
  if (!by_found && !unplaced) return std::nullopt;
  for (const auto& [key, open] : inventories) {
    if (!only_on.empty() && key.node != only_on) continue;
    if (!std::ranges::binary_search(open.value.pending, r) || holder(r, key.node) != nullptr) continue;
    auto session = cluster::acting_session(s_, key.node);
    if (!session) continue;
    bool added = unplaced && cluster::standing_of(s_, r)->defined_at.value > session->value;
    if (added || (by_found && (!only_on.empty() || unplaced || !cluster::is_held(s_, r)))) return key.node;
  }
  return std::nullopt;
}

// A node that has yet to join keeps a dependent running, but delays no stop: that could be part of a failover.
bool situation::support_is_unknown(const edge& e, const command::cell& at) const {
  const auto* h = holder(at.resource, at.node);
  auto is_unknown = [&](const edge& one) {
    return (h != nullptr && may_be_found(one.other, one.same_node ? at.node : node_name{}, h->found)) ||
           (undecided(one.other) && waits_for_new_node(s_, one.other));
  };
  if (e.choice == 0) return is_unknown(e);
  return std::ranges::any_of(known_.predecessors(at.resource),
                             [&](const edge& one) { return one.choice == e.choice && is_unknown(one); });
}

} // namespace troupe::supervisor
