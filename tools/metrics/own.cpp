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
    to.add("troupe_findings", "Lines that `troupe status` ends with, by severity",
           {{"severity", std::string(cli::name_of(how))}}, count);
}

void add_services(const console::cluster_status& c, collector& to) {
  for (const auto& r : c.services) {
    bool well = r.now == console::service_state::good || r.now == console::service_state::stopped;
    to.add("troupe_service_as_wanted", "Whether a service is where and as it is wanted",
           {{"resource", r.resource.text}}, well ? 1 : 0);
  }
}

void add_fencing(const answers& of, const console::cluster_status& c, collector& to) {
  auto open = std::ranges::count_if(c.attempts, [](const auto& a) { return !a.failed; });
  to.add("troupe_fence_attempts_open", "Attempts to fence a node that are under way", {}, static_cast<double>(open));
  to.add("troupe_nodes_not_proved_dead", "Nodes whose services wait for a proof that they are dead", {},
         static_cast<double>(c.proofs.size()));
  if (!of.config || !of.attributes) return;
  for (const auto& device : of.config->configuration.devices)
    for (const auto& m : c.members) {
      if (!m.configured || m.here != console::presence::joined) continue;
      bool trouble = std::ranges::any_of(of.attributes->items, [&](const command::attribute_item& i) {
        return i.node == m.node && is_trouble_of(device.name, i);
      });
      to.add("troupe_fence_device_usable",
             "Whether a node could use a fence device when it last tried, within the hour",
             {{"device", device.name.text}, {"node", m.node.text}}, trouble ? 0 : 1);
    }
}

void add_rests(const console::cluster_status& c, collector& to) {
  for (const auto& m : c.members)
    if (m.configured)
      to.add("troupe_node_rests", "Whether services keep off a node, because it was lost too often",
             {{"node", m.node.text}}, m.rests ? 1 : 0);
}

void add_directives(const console::cluster_status& c, collector& to) {
  for (const auto& d : c.directives) {
    labels of{{"kind", std::string(cli::name_of(d.kind))}, {"subject", d.subject}};
    to.add("troupe_directive", "An operator's order that stands until it is lifted", of, 1);
    if (d.left)
      to.add("troupe_directive_expires_seconds", "Until an operator's order is lifted by itself", of, seconds(*d.left));
  }
}

void add_links(const console::node_status& s, collector& to) {
  for (const auto& l : s.links)
    for (const auto& [channel, up] : {std::pair{"datagrams", l.datagrams}, std::pair{"stream", l.stream}})
      to.add("troupe_link_up", "Whether another node is heard by this one",
             {{"channel", channel}, {"peer", l.peer.text}}, up ? 1 : 0);
}

} // namespace

void add_own(const answers& of, collector& to) {
  to.add("troupe_up", "Whether the daemon of this node answers", {}, of.status ? 1 : 0);
  if (!of.status) return;
  const auto& s = *of.status;
  add_findings(s, to);
  add_links(s, to);
  to.add("troupe_unled_seconds", "For how long no leader has been heard; 0: one is", {},
         s.unled ? seconds(*s.unled) : 0);
  if (!s.cluster) return;
  const auto& c = *s.cluster;
  to.add("troupe_info", "Which cluster this is, and which node tells of it",
         {{"cluster", c.name}, {"level", std::to_string(c.level)}, {"node", s.node.text}}, 1);
  to.add("troupe_log_index", "The newest command that this node has applied", {}, static_cast<double>(c.index.value));
  add_services(c, to);
  add_fencing(of, c, to);
  add_rests(c, to);
  add_directives(c, to);
  for (const auto& off : c.calendars)
    to.add("troupe_calendar_ahead_seconds", "How far the calendar of a node is off, where that is more than a second",
           {{"node", off.node.text}}, seconds(off.ahead));
}

} // namespace troupe::metrics
