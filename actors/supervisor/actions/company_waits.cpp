// A start or promotion waits until the instances that it must avoid have left, or have been demoted.
#include "actors/cluster/same_place.hpp"
#include "actors/supervisor/actions/situation.hpp"

#include <algorithm>

namespace troupe::supervisor {

namespace company_detail {

using config::role;

// An instance is unpromoted on its way to a promotion. That cannot be avoided, so it does not count.
bool is_in_the_way(const situation& sees, const ordering::rival& rule, const node_name& node) {
  const auto* held = sees.holder(rule.other, node);
  if (held == nullptr) return false;
  if (rule.other_role == role::promoted) return held->role == role::promoted;
  const auto* assigned = sees.place(rule.other, node);
  return !rule.other_role || (held->role != role::promoted && (!assigned || assigned->role != role::promoted));
}

} // namespace company_detail

std::optional<wait> situation::company_waits(const command::cell& at, config::action what) const {
  using namespace company_detail;
  for (const auto& rule : known_.apart(at.resource)) {
    if ((rule.own_role == role::promoted) != (what == config::action::promote)) continue;
    const auto* own = place(at.resource, at.node);
    if (rule.own_role == role::unpromoted && own != nullptr && own->role == role::promoted) continue;
    for (const auto& node : held_on(rule.other))
      if (cluster::count_as_one(s_, node, at.node, rule.by) && is_in_the_way(*this, rule, node))
        return wait{at, hold::kept_apart, rule.other, node == at.node ? node_name{} : node};
    if (cluster::not_inventoried(s_, rule.other, at.node)) // its system may have started it
      return wait{at, hold::not_probed, rule.other, at.node};
  }
  return std::nullopt;
}

} // namespace troupe::supervisor
