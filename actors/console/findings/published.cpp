#include "actors/cluster/holdings.hpp"
#include "actors/cluster/reports/node_findings.hpp"
#include "actors/cluster/reports/record_text.hpp"
#include "actors/console/findings/finders.hpp"
#include "agents/fence/ineffective.hpp"
#include "messages/findings/kinds.hpp"

#include <algorithm>
#include <map>

namespace troupe::console {

namespace published {

bool is_online(const cluster::state& s, const node_name& node) {
  const auto* m = cluster::member_of(s, node);
  return m != nullptr && m->configured && std::holds_alternative<cluster::joined>(m->here);
}

// One finding for each link. It is down if the leader's messages are relayed, or if both ends report it.
void add_links(cluster_status& out, const cluster::state& s, const std::vector<finding>& reports) {
  for (auto f : reports) {
    const node_name peer{f.name};
    auto find = [&](finding_kind kind, const node_name& from, const node_name& to) -> const finding* {
      const auto found = std::ranges::find_if(
          reports, [&](const finding& r) { return r.kind == kind && r.node == from && r.name == to.text; });
      return found != reports.end() ? &*found : nullptr;
    };
    if (f.kind == finding_kind::peer_unreachable) {
      if (!is_online(s, peer) || find(finding_kind::link_down, f.node, peer) != nullptr ||
          find(finding_kind::link_down, peer, f.node) != nullptr)
        continue;
      const auto* reverse = find(finding_kind::peer_unreachable, peer, f.node);
      if (reverse != nullptr && peer < f.node) continue;
      if (reverse != nullptr) f.kind = finding_kind::link_down;
      if (reverse != nullptr && !f.cause.empty()) f.cause += " and " + reverse->cause;
    }
    for (auto& m : out.members)
      if (m.node == f.node) m.cut_from = peer;
    add(out.findings, std::move(f));
  }
}

void add_device(cluster_status& out, const cluster::state& s, const config::fence_device& d,
                const std::vector<finding>& reports) {
  const auto can_use = [&](const config::node& n) {
    return !n.light && !n.restricted && is_online(s, n.name) &&
           std::ranges::count(reports, n.name, &finding::node) == 0 &&
           std::ranges::any_of(d.targets, [&](const auto& target) { return target != n.name; });
  };
  if (std::ranges::none_of(s.config().value.nodes, can_use))
    add(out.findings, {.kind = finding_kind::fence_device_unusable,
                       .device = d.name,
                       .nodes = d.targets,
                       .cause = reports.front().cause});
  for (const auto& f : reports) add(out.findings, f);
}

// One finding for each target, with all nodes that report it.
using target_findings = std::map<std::pair<device_name, node_name>, finding>;

void collect_target(target_findings& all, const finding& f) {
  if (auto [at, is_first] = all.try_emplace({f.device, f.node}, f); !is_first)
    at->second.nodes.push_back(f.nodes.at(0));
}

finding_kind kind_of_evacuation(const command::evacuation& e) {
  if (!e.problem.empty()) return finding_kind::evacuation_failing;
  if (e.state == command::evacuation_state::pending) return finding_kind::evacuation_pending;
  return e.state == command::evacuation_state::running ? finding_kind::evacuation_running
                                                       : finding_kind::evacuation_done;
}

// The report outlasts the silence by a few seconds.
void add_silent_host(cluster_status& out, const cluster::state& s, finding f) {
  f.node = node_name{f.name};
  const auto* m = cluster::member_of(s, f.node);
  if (m == nullptr || !std::holds_alternative<cluster::detached>(m->here)) return;
  std::set<resource_name> unknown;
  for (auto& h : out.holders)
    if (h.node == f.node && h.now == phase::running) {
      h.now = phase::unknown;
      unknown.insert(h.resource);
    }
  for (auto& service : out.services)
    if (service.now == service_state::good && unknown.contains(service.resource))
      service.now = service_state::left_alone;
  add(out.findings, std::move(f));
}

// The failover forecast covers only resources, and these nodes run a workload that the cluster does not manage.
void add_unfenceable_nodes(cluster_status& out, const config::cluster& c) {
  finding f{.kind = finding_kind::node_not_fenceable};
  for (const auto& n : c.nodes)
    if ((n.always_fence || n.evacuate) && n.runs_in.empty() && !config::can_be_proved_dead(c, n.name))
      f.nodes.push_back(n.name);
  if (!f.nodes.empty()) add(out.findings, std::move(f));
}

} // namespace published

void add_published_findings(cluster_status& out, const cluster::state& s) {
  using namespace published;
  for (const auto& [key, forked] : s.all<cluster::fork_key>()) {
    if (!is_online(s, key.node)) continue;
    add(out.findings, {.kind = finding_kind::log_forked,
                       .node = key.node,
                       .what = cluster::fork_text(key.node, forked.value.journal)});
  }
  for (const auto& [key, e] : s.all<cluster::evacuation_key>())
    add(out.findings, {.kind = kind_of_evacuation(e.value), .node = key.node, .cause = e.value.problem});
  for (auto& f : plug_findings(s)) add(out.findings, std::move(f));
  for (const auto& d : s.config().value.devices)
    for (const auto& p : agents::fence::overridden_parameters(d))
      add(out.findings,
          {.kind = finding_kind::fence_parameter_ignored, .device = d.name, .name = p.name, .cause = p.cause});
  for (auto& f : tracking_findings(s)) add(out.findings, std::move(f));
  add_unfenceable_nodes(out, s.config().value);
  std::map<device_name, std::vector<finding>> devices;
  target_findings targets;
  std::vector<finding> links;
  for (const auto& [key, m] : s.all<cluster::member_key>()) {
    if (!is_online(s, key.node)) continue;
    for (auto& f : cluster::findings_of(s, key.node)) {
      if (f.kind == finding_kind::fence_target_failing)
        collect_target(targets, f);
      else if (f.kind == finding_kind::restarting_node_silent)
        add_silent_host(out, s, std::move(f));
      else if (f.kind == finding_kind::fence_device_failing)
        devices[f.device].push_back(std::move(f));
      else if (f.kind == finding_kind::link_down || f.kind == finding_kind::peer_unreachable)
        links.push_back(std::move(f));
      else if (f.kind != finding_kind::alert_failing || !s.config().value.alerts.empty()) // else its sender has ended
        add(out.findings, std::move(f));
    }
  }
  add_links(out, s, links);
  for (const auto& d : s.config().value.devices)
    if (const auto found = devices.find(d.name); found != devices.end()) add_device(out, s, d, found->second);
  for (const auto& d : s.config().value.devices)
    for (const auto& target : d.targets)
      if (const auto found = targets.find({d.name, target}); found != targets.end()) add(out.findings, found->second);
}

} // namespace troupe::console
