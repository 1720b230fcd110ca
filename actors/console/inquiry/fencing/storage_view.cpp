#include "actors/console/inquiry/fencing/storage_view.hpp"

#include "actors/cluster/fencing/storage_access.hpp"
#include "actors/cluster/holdings.hpp"
#include "messages/findings/kinds.hpp"

#include <set>

namespace troupe::console {

std::optional<finding> storage_finding(const cluster::state& s, const node_name& node) {
  using cluster::access;
  auto a = cluster::access_of(s, node);
  if (a.is == access::needless || a.is == access::in) return std::nullopt;
  const auto& m = *cluster::member_of(s, node);
  if (a.is == access::out && !std::holds_alternative<cluster::down>(m.here))
    return describe({.kind = finding_kind::storage_fenced, .node = node});
  if (!cluster::acting_session(s, node)) return std::nullopt;
  if (a.is == access::failed) return describe({.kind = finding_kind::unfencing_failed, .node = node, .cause = a.note});
  return describe({.kind = finding_kind::unfencing_pending, .node = node});
}

finding insufficient_storage_fencing(const cluster::state& s, const node_name& node) {
  bool here = cluster::acting_session(s, node).has_value();
  std::set<resource_name> held;
  cluster::for_each_holder_on(s, node, [&](const cluster::holder_key& key, const cluster::holder& h) {
    if (!here || cluster::needs_death(h)) held.insert(key.resource);
  });
  if (const auto* unseen = s.find(cluster::inventory_key{node}); unseen != nullptr && !here)
    held.insert(unseen->value.pending.begin(), unseen->value.pending.end());
  return {.kind = finding_kind::storage_fencing_insufficient, .node = node, .resources = {held.begin(), held.end()}};
}

} // namespace troupe::console
