#include "actors/console/inquiry/published_findings.hpp"

#include "actors/cluster/holdings.hpp"
#include "actors/cluster/record_text.hpp"
#include "messages/findings/kinds.hpp"
#include "messages/types/assert.hpp"

#include <algorithm>
#include <map>

namespace troupe::console {

namespace published {

struct attribute_kind {
  std::string_view prefix;
  finding_kind kind;
};

constexpr attribute_kind attribute_kinds[] = {
    {fence_trouble_attribute, finding_kind::fence_device_failing},
    {leader_link_attribute, finding_kind::link_down},
    {fellow_link_attribute, finding_kind::link_down},
    {"trouble/alert/", finding_kind::alert_failing},
    {"trouble/commands", finding_kind::agent_commands_missing},
    {"trouble/data/inodes", finding_kind::disk_inodes_low},
    {"trouble/data/space", finding_kind::disk_space_low},
    {cluster::failed_disk_attribute, finding_kind::fence_disk_failed},
    {"trouble/history", finding_kind::history_not_written},
    {"trouble/network/ethernet-mtu", finding_kind::mtu_below_ethernet},
    {"trouble/network/mtu", finding_kind::mtu_too_small},
    {"trouble/network/tcp", finding_kind::tcp_blocked},
    {"trouble/network/unreachable", finding_kind::network_down},
    {"trouble/pacemaker/enabled/", finding_kind::pacemaker_enabled},
    {"trouble/pacemaker/running/", finding_kind::pacemaker_running},
};

bool is_online(const cluster::state& s, const node_name& node) {
  const auto* m = cluster::member_of(s, node);
  return m != nullptr && m->configured && std::holds_alternative<cluster::joined>(m->here);
}

finding from_attribute(const cluster::attribute_key& key, const std::string& value) {
  finding f{.node = key.node};
  for (const auto& each : attribute_kinds) {
    if (!key.name.starts_with(each.prefix)) continue;
    f.kind = each.kind;
    (entry_of(f.kind).scope == finding_scope::device ? f.device.text : f.name) =
        cut(key.name.substr(each.prefix.size()), config::max_name);
  }
  (f.kind == finding_kind::fence_device_failing ? f.cause : f.what) = value;
  return f;
}

// True for one of the two ends.
bool both_report(const cluster::state& s, const node_name& from, const node_name& to) {
  const cluster::attribute_key reverse{to, command::lifetime::reboot, std::string(fellow_link_attribute) + from.text};
  return from < to && is_online(s, to) && s.find(reverse) != nullptr;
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

bool collect_target(target_findings& all, const cluster::attribute_key& key, const std::string& cause) {
  if (!key.name.starts_with(fence_trouble_attribute)) return false;
  auto subject = cluster::subject_of_fence_trouble(key.name);
  if (subject.target.empty()) return false;
  finding first{
      .kind = finding_kind::fence_target_failing, .node = subject.target, .device = subject.device, .cause = cause};
  all.try_emplace({subject.device, subject.target}, first).first->second.nodes.push_back(key.node);
  return true;
}

finding_kind kind_of_evacuation(const command::evacuation& e) {
  if (!e.problem.empty()) return finding_kind::evacuation_failing;
  if (e.state == command::evacuation_state::pending) return finding_kind::evacuation_pending;
  return e.state == command::evacuation_state::running ? finding_kind::evacuation_running
                                                       : finding_kind::evacuation_done;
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

std::string attribute_name_of(const finding& f) {
  using namespace published;
  const auto* found = std::ranges::find(attribute_kinds, f.kind, &attribute_kind::kind);
  TROUPE_ASSERT(found != std::end(attribute_kinds), "this kind of finding can be published");
  return std::string(found->prefix) + f.device.text + f.name;
}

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
  add_unfenceable_nodes(out, s.config().value);
  std::map<device_name, std::vector<finding>> devices;
  target_findings targets;
  for (const auto& [key, a] : s.all<cluster::attribute_key>()) {
    if (!key.name.starts_with(trouble_attribute) || !is_online(s, key.node)) continue;
    if (collect_target(targets, key, a.value.value)) continue;
    const auto f = from_attribute(key, a.value.value);
    if (f.kind == finding_kind::link_down) {
      const node_name peer{f.name};
      if (key.name.starts_with(fellow_link_attribute) && !both_report(s, f.node, peer)) continue;
      for (auto& m : out.members)
        if (m.node == f.node) m.cut_from = peer;
    }
    if (f.kind == finding_kind::fence_device_failing)
      devices[f.device].push_back(f);
    else
      add(out.findings, f);
  }
  for (const auto& d : s.config().value.devices)
    if (const auto found = devices.find(d.name); found != devices.end()) add_device(out, s, d, found->second);
  for (const auto& d : s.config().value.devices)
    for (const auto& target : d.targets)
      if (const auto found = targets.find({d.name, target}); found != targets.end()) add(out.findings, found->second);
}

} // namespace troupe::console
