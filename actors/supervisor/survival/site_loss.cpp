#include "actors/supervisor/survival/site_loss.hpp"

#include "actors/cluster/holdings.hpp"
#include "actors/fencing/obedience.hpp"
#include "messages/config/sites.hpp"

#include <algorithm>

namespace troupe::supervisor {

result<site_loss> loss_with_sites(const cluster::state& s, const std::vector<node_name>& nodes,
                                  const std::vector<std::string>& sites) {
  const auto& c = s.config().value;
  site_loss loss{nodes, {sites.begin(), sites.end()}};
  auto is_listed = [&](const node_name& n) { return std::ranges::count(loss.nodes, n) > 0; };
  auto is_online = [&](const node_name& n) { return cluster::is_present(*cluster::member_of(s, n)); };
  for (const auto& site : loss.sites) {
    auto members = config::nodes_in(c, site);
    if (members.empty()) return failure("there is no site " + site);
    if (std::ranges::none_of(members, is_online)) return failure("site " + site + " is already offline");
    for (const auto& n : members)
      if (is_online(n) && !is_listed(n)) loss.nodes.push_back(n);
  }
  for (const auto& site : config::sites_of(c))
    if (auto members = config::nodes_in(c, site); members.size() > 1 && std::ranges::all_of(members, is_listed))
      loss.sites.insert(site);
  loss.only_whole_sites = std::ranges::all_of(
      loss.nodes, [&](const node_name& n) { return loss.sites.contains(std::string(config::site_of(c, n))); });
  for (const auto& d : c.devices) {
    if (!loss.sites.contains(d.site) || !fencing::needs_obedience(d)) continue;
    for (const auto& n : d.targets)
      if (is_online(n) && !is_listed(n)) loss.reset.push_back(loss.nodes.emplace_back(n));
  }
  return loss;
}

} // namespace troupe::supervisor
