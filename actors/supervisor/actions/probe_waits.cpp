// Order constraints while probes are outstanding. These rules apply to adoption only: a probe found the instance, or
// the other resource is new. The probes of a node that rejoins do not delay a failover.
#include "actors/supervisor/actions/situation.hpp"
#include "actors/supervisor/placement/adoption.hpp"

#include <algorithm>

namespace troupe::supervisor {

std::optional<node_name> situation::may_be_found(const edge& e, const command::cell& at) const {
  const auto& inventories = s_.all<cluster::inventory_key>();
  if (inventories.empty() || context_.plants.unprobed_is_stopped) return std::nullopt;
  const auto* h = holder(at.resource, at.node);
  if (h == nullptr) return std::nullopt;
  bool unplaced = undecided(e.other);
  if (!h->found && !unplaced) return std::nullopt;
  for (const auto& [key, open] : inventories) {
    if (e.same_node && key.node != at.node) continue;
    if (!std::ranges::binary_search(open.value.pending, e.other) || holder(e.other, key.node) != nullptr) continue;
    auto session = cluster::acting_session(s_, key.node);
    if (!session) continue;
    bool added = unplaced && cluster::standing_of(s_, e.other)->defined_at.value > session->value;
    if (added || (h->found && (e.same_node || unplaced || !cluster::is_held(s_, e.other)))) return key.node;
  }
  return std::nullopt;
}

// A node that has yet to join keeps a dependent running, but delays no stop: that could be part of a failover.
bool situation::support_is_unknown(const edge& e, const command::cell& at) const {
  auto is_unknown = [&](const edge& one) {
    return may_be_found(one, at) || (undecided(one.other) && waits_for_new_node(s_, one.other));
  };
  if (e.choice == 0) return is_unknown(e);
  return std::ranges::any_of(known_.predecessors(at.resource),
                             [&](const edge& one) { return one.choice == e.choice && is_unknown(one); });
}

} // namespace troupe::supervisor
