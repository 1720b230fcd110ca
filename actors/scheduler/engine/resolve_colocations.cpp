// All colocations between units: those of the configuration, and what groups, containers and bundles imply.
#include "actors/scheduler/engine/assignment.hpp"

namespace troupe::scheduler {

std::vector<unit_colocation> resolve_colocations(const facts& f) {
  std::vector<unit_colocation> all;
  auto role_or_any = [](role r) { return r == role::started ? role::unknown : r; };
  for (auto& c : f.colocations) {
    auto dependent = f.unit_of[c.dependent], primary = f.unit_of[c.primary];
    if (!dependent.valid() || !primary.valid()) continue;
    all.push_back({dependent, primary, role_or_any(c.dependent_role), role_or_any(c.primary_role), c.weight.value(),
                   c.node_attribute, c.influence.value_or(f.resources[c.dependent].critical), c.origin, true,
                   c.primary_member});
    auto clone = f.units[dependent].clone;
    if (!f.how.strict_colocations || !clone.valid() || clone == f.units[primary].clone) continue;
    auto copy = all.back(); // for the same member in the other instances of a cloned group
    for (auto instance : f.units[clone].children)
      for (auto member : f.units[instance].children)
        if (member != dependent && f.units[member].what == c.dependent) all.emplace_back(copy).dependent = member;
  }
  for (auto u : ids_of(f.units)) {
    auto& unit = f.units[u];
    if (unit.kind == resource_kind::group && f.resources[unit.what].members_together)
      for (std::size_t i = 1; i < unit.children.size(); ++i)
        all.push_back({.dependent = unit.children[i],
                       .primary = unit.children[i - 1],
                       .weight = score::limit,
                       .influence = f.resources[f.units[unit.children[i]].what].critical,
                       .origin = {}});
    auto container = f.resources[unit.what].container;
    if (unit.kind == resource_kind::primitive && container.valid() && f.unit_of[container].valid()) {
      bool bundled = unit.parent.valid() && f.units[unit.parent].kind == resource_kind::bundle;
      all.push_back({.dependent = u,
                     .primary = f.unit_of[container],
                     .weight = bundled ? 10'000 : score::limit,
                     .origin = {},
                     .draws = !bundled});
    }
  }
  for (auto& r : f.replicas)
    if (r.ip.valid()) all.push_back({.dependent = r.ip, .primary = r.container, .weight = score::limit, .origin = {}});
  return all;
}

} // namespace troupe::scheduler
