#include "actors/supervisor/node_loss/failing_nodes.hpp"

#include "actors/cluster/holdings.hpp"
#include "conf/timers.hpp"
#include "messages/config/sites.hpp"

#include <algorithm>

namespace troupe::supervisor {

static std::set<node_name> just_lost(const cluster::state& s, const node_name& leader,
                                     const std::vector<node_name>& responding, stamp now) {
  std::set<node_name> nodes;
  std::optional<duration> window;
  for (const auto& loss : s.constitution().recent_losses) {
    const auto* m = cluster::member_of(s, loss.node);
    if (m == nullptr || !cluster::is_lost_or_dead(*m)) continue;
    if (!window) window = conf::timers_of(s.config().value).brake_window;
    if (span(loss.at, now) <= *window) nodes.insert(loss.node);
  }
  // The lease expires first, and its addresses must not go to a node that has failed along with the holder.
  for (const auto& [key, lease] : s.all<cluster::address_lease_key>())
    if (lease.value.expired && cluster::acting_session(s, key.node) &&
        !std::ranges::binary_search(responding, key.node) && key.node != leader)
      nodes.insert(key.node);
  return nodes;
}

std::set<node_name> failing_nodes(const cluster::state& s, const node_name& leader,
                                  const std::vector<node_name>& responding, stamp now) {
  const auto lost = just_lost(s, leader, responding, now);
  if (lost.empty()) return {};
  const auto& c = s.config().value;
  std::set<node_name> silent;
  std::set<std::string_view> sites;
  for (const auto& n : c.nodes) {
    if (!n.site.empty() && lost.contains(n.name)) sites.insert(n.site);
    if (lost.contains(n.name)) continue;
    if (n.name != leader && !std::ranges::binary_search(responding, n.name) && cluster::acting_session(s, n.name))
      silent.insert(n.name);
  }
  if (lost.size() + silent.size() < smallest_mass_loss)
    std::erase_if(silent, [&](const node_name& n) { return !sites.contains(config::site_of(c, n)); });
  return silent;
}

} // namespace troupe::supervisor
