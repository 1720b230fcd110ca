#include "actors/supervisor/survival/site_loss.hpp"

#include "actors/cluster/attributes/reserved_attributes.hpp"
#include "actors/cluster/fencing/device_reach.hpp"
#include "actors/cluster/holdings.hpp"
#include "actors/fencing/obedience.hpp"
#include "agents/fence/sbd/layout.hpp"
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

// The disks of the node's own sbd, which follow the boot in its report (fencing/obedience.hpp). Empty if not reported.
static std::string reported_disks(const cluster::state& s, const node_name& node, const device_name& device) {
  const auto* report = s.find(
      cluster::attribute_key{node, command::lifetime::forever, std::string(cluster::sbd_attribute) + device.text});
  auto space = report == nullptr ? std::string::npos : report->value.value.find(' ');
  return space == std::string::npos ? std::string{} : report->value.value.substr(space + 1);
}

bool sbd_ignores(const cluster::state& s, const config::fence_device& d, const node_name& executor,
                 const node_name& target) {
  if (!fencing::needs_obedience(d)) return false;
  auto disks = fencing::disks_to_agree_on(d, reported_disks(s, executor, d.name));
  return !fencing::disobedience(s, target, d.name, disks).empty();
}

bool next_disk_failure_resets(const cluster::state& s, const config::fence_device& d) {
  if (!fencing::needs_obedience(d)) return false;
  auto configured = d.params.find("devices");
  return std::ranges::any_of(d.targets, [&](const node_name& node) {
    auto disks =
        agents::sbd::disks_in(configured != d.params.end() ? configured->second : reported_disks(s, node, d.name));
    if (!disks) return false;
    if (disks->size() == 2) return cluster::has_trouble_with(s, node, d); // fencing needs both disks
    return disks->size() == 1 || cluster::has_failed_disk(s, node, d);
  });
}

} // namespace troupe::supervisor
