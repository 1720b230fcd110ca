#include "actors/cluster/reports/trouble_attributes.hpp"
#include "messages/console/status_rows.hpp"
#include "tools/metrics/collector.hpp"

#include <algorithm>

namespace troupe::metrics {

bool is_directed(const console::cluster_status& c, command::directive_kind kind, const std::string& subject) {
  return std::ranges::any_of(c.directives, [&](const auto& d) { return d.kind == kind && d.subject == subject; });
}

bool is_online(const console::node_status& s, const console::member_line& m) {
  return m.here == console::presence::joined && (!s.replica.leader.empty() || console::is_reachable(s, m.node));
}

bool is_trouble_of(const device_name& device, const command::attribute_item& said) {
  return said.name == std::string(cluster::fence_trouble_attribute) + device.text;
}

std::vector<family> families(answers of) {
  if (of.status) of.status = console::without_stale_reports(std::move(*of.status));
  collector all;
  add_pacemaker(of, all);
  add_corosync(of, all);
  add_own(of, all);
  return std::move(all).families();
}

} // namespace troupe::metrics
