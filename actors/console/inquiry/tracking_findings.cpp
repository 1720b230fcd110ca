#include "actors/console/inquiry/tracking_findings.hpp"

#include "actors/cluster/address_tracking.hpp"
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

// One finding for the address on this node: the most serious one.
std::optional<finding> finding_on(const cluster::state& s, const config::resource& r, const node_name& node) {
  const bool on_holder = s.find(cluster::holder_key{r.name, 0, node, cluster::member_of(s, node)->boot}) != nullptr;
  std::optional<finding> worst;
  for (const auto& c : cluster::conditions_of(r)) {
    const auto* found = cluster::result_of(s, node, c.id);
    if (found == nullptr || !address::has_failed(found->is)) continue;
    const auto kind = kind_of(c, on_holder);
    if (!worst || kind < worst->kind)
      worst = finding{.kind = kind, .node = node, .resource = r.name, .cause = found->cause};
  }
  return worst && (on_holder || is_candidate(s, r, node)) ? worst : std::nullopt;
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
  return out;
}

} // namespace troupe::console
