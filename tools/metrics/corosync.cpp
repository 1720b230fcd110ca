#include "messages/console/status_rows.hpp"
#include "tools/metrics/collector.hpp"

#include <algorithm>
#include <set>
#include <sstream>

namespace troupe::metrics {

namespace {

// Links over which nothing comes, though the node at their end has joined.
std::size_t silent_links(const console::node_status& s) {
  return static_cast<std::size_t>(std::ranges::count_if(s.links, [&](const console::link_line& l) {
    return !l.datagrams && !l.stream && std::ranges::any_of(s.cluster->members, [&](const auto& m) {
      return m.node == l.peer && m.here == console::presence::joined;
    });
  }));
}

// Dashboards count these series, whatever their values: a disk has one.
void add_disks(const answers& of, collector& to) {
  if (!of.config || !of.attributes) return;
  std::set<std::string> seen;
  for (const auto& device : of.config->configuration.devices) {
    auto disks = device.params.find("devices");
    if (device.agent != "sbd" || disks == device.params.end()) continue;
    bool well = std::ranges::none_of(of.attributes->items,
                                     [&](const command::attribute_item& i) { return is_trouble_of(device.name, i); });
    std::istringstream all(disks->second);
    for (std::string disk; std::getline(all, disk, ',');)
      if (seen.insert(disk).second)
        to.add("ha_cluster_sbd_devices", "SBD disks, with their health as a label; always 1",
               {{"device", disk}, {"status", well ? "healthy" : "unhealthy"}}, 1);
  }
}

} // namespace

void add_corosync(const answers& of, collector& to) {
  add_disks(of, to);
  if (!of.status || !of.status->cluster) return;
  const auto& s = *of.status;
  auto all = static_cast<double>(s.cluster->voters.size());
  to.add("ha_cluster_corosync_quorate", "1 if this node has quorum", {}, s.replica.leader.text.empty() ? 0 : 1);
  const auto* help = "Votes that are expected, present (total_votes) and needed (quorum)";
  for (const auto& [type, value] : {std::pair{"expected_votes", all}, std::pair{"highest_expected", all},
                                    std::pair{"quorum", static_cast<double>(s.cluster->voters.size() / 2 + 1)},
                                    std::pair{"total_votes", static_cast<double>(console::quorum_of(s).votes)}})
    to.add("ha_cluster_corosync_quorum_votes", help, {{"type", type}}, value);
  to.add("ha_cluster_corosync_ring_errors", "Number of members that this node cannot reach", {},
         static_cast<double>(silent_links(s)));
}

} // namespace troupe::metrics
