#include "actors/supervisor/placement/first_results.hpp"

#include "actors/cluster/addresses/address_reach.hpp"
#include "actors/cluster/addresses/address_tracking.hpp"
#include "actors/cluster/holdings.hpp"

#include <algorithm>

namespace troupe::supervisor {

std::set<resource_name> awaiting_first_results(const cluster::state& s) {
  const auto& c = s.config().value;
  const auto is_new = [&](const config::resource& r) {
    return config::is_address(r) && s.find(cluster::assignment_key{r.name}) == nullptr;
  };
  std::set<resource_name> out;
  if (std::ranges::none_of(c.resources, is_new)) return out;
  for (const auto& n : c.nodes) {
    if (!cluster::acting_session(s, n.name)) continue;
    const auto is_missing = [&](const auto& each) {
      if (each.link && cluster::reach_of(s, each.id, n.name).is == cluster::reach::pending) return true;
      return each.applies_to(n.name) && cluster::result_of(s, n.name, each.id) == nullptr;
    };
    for (const auto* r : cluster::tracked_on(c, n.name))
      if (is_new(*r) && std::ranges::any_of(cluster::conditions_of(*r), is_missing)) out.insert(r->name);
  }
  return out;
}

} // namespace troupe::supervisor
