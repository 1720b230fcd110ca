#include "tools/client/views/show.hpp"
#include "tools/client/views/status/status_findings.hpp"
#include "tools/metrics/collector.hpp"

#include <algorithm>
#include <array>
#include <map>

namespace troupe::metrics {

namespace {

using console::severity;

double seconds(duration d) {
  return std::chrono::duration<double>(d).count();
}

void add_findings(const console::node_status& s, collector& to) {
  std::map<severity, double> counts{{severity::danger, 0}, {severity::pending, 0}, {severity::remark, 0}};
  for (const auto& f : cli::findings(s)) ++counts[f.how];
  for (const auto& [how, count] : counts)
    to.add("troupe_findings",
           "Number of findings in `troupe status`. Severity danger: a resource is active on too many nodes; pending: "
           "another problem, or an action in progress; remark: a notice",
           {{"severity", std::string(cli::name_of(how))}}, count);
}

void add_services(const console::cluster_status& c, collector& to) {
  for (const auto& r : c.services) {
    bool well = r.now == console::service_state::good || r.now == console::service_state::stopped;
    to.add("troupe_service_as_wanted", "1 if the resource is known to be in its target state",
           {{"resource", r.resource.text}}, well ? 1 : 0);
  }
}

void add_replicas(const console::cluster_status& c, collector& to) {
  for (const auto& set : c.sync_sets)
    for (const auto& node : set.instances) {
      const labels of{{"node", node.text}, {"resource", set.resource.text}};
      const auto copy = std::ranges::find(set.copies, node, &replication::copy_state::node);
      if (copy != set.copies.end() && !copy->activity.empty())
        to.add("troupe_replica_rebuild_ratio", "Progress from 0 to 1, while the agent repairs or copies a replica",
               {{"activity", copy->activity}, {"node", node.text}, {"resource", set.resource.text}},
               copy->percent.value_or(0) / 100.0);
      if (node == set.primary || set.primary.empty()) continue;
      const auto lag = std::ranges::find(set.lags, node, &replication::lag::node);
      to.add("troupe_replica_synchronous", "1 if the replica follows the primary, and is in the synchronous set", of,
             lag != set.lags.end() && std::ranges::binary_search(set.members, node) ? 1 : 0);
      if (lag != set.lags.end())
        to.add("troupe_replica_lag", "How far a replica that follows the primary is behind, in its agent's unit",
               {{"node", node.text}, {"resource", set.resource.text}, {"unit", lag->unit}},
               static_cast<double>(lag->behind));
    }
}

void add_outages(const console::outage_list& all, collector& to) {
  for (const auto& r : all.resources) {
    to.add("troupe_resource_down", "1 during an outage of the resource, planned or not",
           {{"resource", r.resource.text}}, r.is == outages::service_state::down ? 1 : 0);
    for (const auto& [planned, totals] : {std::pair{"false", r.unplanned}, std::pair{"true", r.planned}}) {
      const labels of{{"planned", planned}, {"resource", r.resource.text}};
      to.add("troupe_resource_outages_total", "Number of outages of the resource since it was added", of,
             static_cast<double>(totals.count));
      to.add("troupe_resource_downtime_seconds_total", "Their downtime, including that of an outage in progress", of,
             std::chrono::duration<double>(totals.downtime).count());
    }
  }
}

void add_fencing(const answers& of, const console::cluster_status& c, collector& to) {
  auto open = std::ranges::count_if(c.attempts, [](const auto& a) { return !a.failed; });
  to.add("troupe_fence_attempts_open", "Number of fencing attempts in progress", {}, static_cast<double>(open));
  to.add("troupe_nodes_not_proved_dead", "Number of nodes that must be fenced before resources can recover", {},
         static_cast<double>(c.proofs.size()));
  to.add("troupe_fails_over_by_lease", "1 if address leases make fence devices unnecessary", {},
         c.fails_over_by_lease ? 1 : 0);
  if (!of.config || !of.attributes) return;
  for (const auto& device : of.config->configuration.devices)
    for (const auto& m : c.members) {
      if (!m.configured || !is_online(*of.status, m)) continue;
      bool trouble = std::ranges::any_of(of.attributes->items, [&](const command::attribute_item& i) {
        return i.node == m.node && is_trouble_of(device.name, i);
      });
      to.add("troupe_fence_device_usable", "0 if the node's last check or use of the fence device failed",
             {{"device", device.name.text}, {"node", m.node.text}}, trouble ? 0 : 1);
    }
}

void add_rests(const console::cluster_status& c, collector& to) {
  for (const auto& m : c.members)
    if (m.configured)
      to.add("troupe_node_rests",
             "1 if the node is flapping: it was lost three times within an hour, so resources avoid it for an hour",
             {{"node", m.node.text}}, m.rests ? 1 : 0);
}

void add_directives(const console::cluster_status& c, collector& to) {
  for (const auto& d : c.directives) {
    labels of{{"kind", std::string(cli::name_of(d.kind))}, {"subject", d.subject}};
    if (!d.node.empty()) of.insert(of.end(), {"node", d.node.text});
    to.add("troupe_directive", "An active request, such as standby or move; always 1", of, 1);
    if (d.left) to.add("troupe_directive_expires_seconds", "Time until the request expires", of, seconds(*d.left));
  }
}

void add_links(const console::node_status& s, collector& to) {
  for (const auto& l : s.links)
    for (const auto& [channel, up] : {std::pair{"datagrams", l.datagrams}, std::pair{"stream", l.stream}})
      to.add("troupe_link_up", "1 if this node has a working link to the peer",
             {{"channel", channel}, {"peer", l.peer.text}}, up ? 1 : 0);
}

} // namespace

void add_own(const answers& of, collector& to) {
  to.add("troupe_up", "1 if the daemon on this node responds", {}, of.status ? 1 : 0);
  if (!of.status) return;
  const auto& s = *of.status;
  add_findings(s, to);
  add_links(s, to);
  to.add("troupe_unled_seconds",
         "Seconds since this node lost quorum or its leader, during which it cannot start or recover resources; 0 with "
         "quorum",
         {}, s.unled ? seconds(*s.unled) : 0);
  if (!s.cluster) return;
  const auto& c = *s.cluster;
  to.add("troupe_info", "Cluster name, cluster level and node name; always 1",
         {{"cluster", c.name}, {"level", std::to_string(c.level)}, {"node", s.node.text}}, 1);
  to.add("troupe_log_index", "The last log entry that this node has applied", {}, static_cast<double>(c.index.value));
  add_replicas(c, to);
  add_services(c, to);
  if (of.outages) add_outages(*of.outages, to);
  add_fencing(of, c, to);
  add_rests(c, to);
  add_directives(c, to);
  for (const auto& off : c.calendars)
    to.add("troupe_calendar_ahead_seconds", "Clock skew of the node, if it exceeds one second",
           {{"node", off.node.text}}, seconds(off.ahead));
}

} // namespace troupe::metrics
