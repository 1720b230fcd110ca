#include "actors/console/inquiry/addresses/tracking_findings.hpp"

#include "actors/cluster/addresses/address_reach.hpp"
#include "actors/cluster/addresses/address_tracking.hpp"
#include "actors/cluster/holdings.hpp"
#include "messages/findings/kinds.hpp"

#include <algorithm>

namespace troupe::console {

namespace tracking_view {

finding_kind kind_of(const cluster::address_condition& c, bool on_holder) {
  if (c.link) return on_holder ? finding_kind::no_carrier_on_holder : finding_kind::no_carrier;
  return on_holder && c.track.weight == 0 ? finding_kind::track_failed_on_holder : finding_kind::track_failed;
}

// Services are expected to be down on a node that an operator has taken out of use.
bool is_candidate(const cluster::state& s, const config::resource& r, const node_name& node) {
  using command::directive_kind;
  const auto group = cluster::group_of(s, r.name);
  const auto is_banned = [&](const std::string& subject) {
    return s.find(cluster::directive_key{directive_kind::ban, subject, node}) != nullptr;
  };
  return s.find(cluster::directive_key{directive_kind::standby, node.text}) == nullptr &&
         s.find(cluster::directive_key{directive_kind::maintenance, node.text}) == nullptr && !is_banned(r.name.text) &&
         !is_banned(group) && cluster::wanted_role(s, r, group) != config::role::stopped;
}

bool holds(const cluster::state& s, const config::resource& r, const node_name& node) {
  return s.find(cluster::holder_key{r.name, 0, node, cluster::member_of(s, node)->boot}) != nullptr;
}

// One finding for the address on this node: the most serious one.
std::optional<finding> finding_on(const cluster::state& s, const config::resource& r, const node_name& node) {
  const bool on_holder = holds(s, r, node);
  std::optional<finding> worst;
  for (const auto& c : cluster::conditions_of(r)) {
    const auto* found = cluster::result_of(s, node, c.id);
    if (found == nullptr || !address::has_failed(found->is) || !c.applies_to(node)) continue;
    const auto kind = kind_of(c, on_holder);
    if (!worst || kind < worst->kind)
      worst = finding{.kind = kind, .node = node, .resource = r.name, .cause = found->cause};
  }
  return worst && (on_holder || is_candidate(s, r, node)) ? worst : std::nullopt;
}

std::vector<node_name> nodes_with_mac(const cluster::state& s, const std::string& mac) {
  std::vector<node_name> out;
  for (const auto& [key, record] : s.all<cluster::tracking_key>())
    if (std::ranges::count(record.value.networks, mac, &address::neighbourhood::own_mac) > 0) out.push_back(key.node);
  return out;
}

// The holder, and the nodes in other parts of a network that has split. Empty if there are none.
std::vector<node_name> split_from(const cluster::state& s, address::condition_id link, const node_name& holder,
                                  const address::neighbourhood& own) {
  std::vector<node_name> out;
  for (const auto& [key, record] : s.all<cluster::tracking_key>()) {
    const auto* peer = cluster::neighbourhood_of(s, link, key.node);
    if (peer == nullptr || peer->reached.empty() || own.reached.empty() || own.silent.empty()) continue;
    if (std::ranges::count(peer->silent, holder) > 0 && std::ranges::count(own.reached, key.node) == 0)
      out.push_back(key.node);
  }
  if (!out.empty()) out.insert(out.begin(), holder);
  return out;
}

void add_network_findings(std::vector<finding>& out, const cluster::state& s, const config::resource& r) {
  const auto conditions = cluster::conditions_of(r);
  if (conditions.empty() || !conditions.front().link) return;
  const auto link = conditions.front().id;
  finding silent{.kind = finding_kind::address_network_silent, .resource = r.name};
  for (const auto& [key, record] : s.all<cluster::tracking_key>()) {
    const auto* seen = cluster::neighbourhood_of(s, link, key.node);
    if (seen == nullptr) continue;
    const bool on_holder = holds(s, r, key.node);
    auto found = cluster::reach_of(s, link, key.node);
    if (found.is == cluster::reach::silent) silent.nodes.push_back(key.node);
    if (found.is == cluster::reach::cut_off && (on_holder || is_candidate(s, r, key.node)))
      out.push_back({.kind = on_holder ? finding_kind::address_unreachable : finding_kind::address_network_cut,
                     .node = key.node,
                     .resource = r.name,
                     .nodes = std::move(found.by)});
    if (on_holder) std::ranges::copy(split_from(s, link, key.node, *seen), std::back_inserter(silent.nodes));
    if (on_holder && !seen->other_mac.empty())
      out.push_back({.kind = finding_kind::address_duplicate,
                     .node = key.node,
                     .resource = r.name,
                     .nodes = nodes_with_mac(s, seen->other_mac),
                     .cause = seen->other_mac});
  }
  if (silent.nodes.size() > 1) out.push_back(std::move(silent));
}

} // namespace tracking_view

std::vector<finding> tracking_findings(const cluster::state& s) {
  std::vector<finding> out;
  const auto failed = [](const address::condition_result& each) { return address::has_failed(each.is); };
  for (const auto& [key, record] : s.all<cluster::tracking_key>()) {
    if (!cluster::acting_session(s, key.node) || std::ranges::none_of(record.value.conditions, failed)) continue;
    for (const auto* r : cluster::tracked_on(s.config().value, key.node))
      if (auto found = tracking_view::finding_on(s, *r, key.node)) out.push_back(std::move(*found));
  }
  if (!s.all<cluster::tracking_key>().empty())
    for (const auto& r : s.config().value.resources)
      if (config::is_address(r)) tracking_view::add_network_findings(out, s, r);
  return out;
}

} // namespace troupe::console
