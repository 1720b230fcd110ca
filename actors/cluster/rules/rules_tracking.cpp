// What nodes report about their fitness for addresses. No safety rule depends on it.
#include "actors/cluster/addresses/address_tracking.hpp"
#include "actors/cluster/holdings.hpp"
#include "actors/cluster/rules/outdated_failures.hpp"
#include "actors/cluster/rules/rules.hpp"

#include <algorithm>
#include <set>

namespace troupe::cluster::rules {

namespace tracking_rules {

std::set<address::condition_id> configured_conditions(const state& s) {
  std::set<address::condition_id> ids;
  for (const auto* r : tracked_resources(s.config().value))
    for (const auto& c : conditions_of(*r)) ids.insert(c.id);
  return ids;
}

// A start or a monitor can fail before the log knows that the interface is missing.
void excuse_failures(transaction& t, const node_name& node, const std::set<address::condition_id>& links) {
  for (const auto* r : tracked_resources(t.now().config().value))
    if (const auto all = conditions_of(*r); !all.empty() && links.contains(all.front().id))
      expire_failure(t, {r->name, node});
}

void put_results(transaction& t, const node_name& node, address::tracking_results results,
                 const std::set<address::condition_id>& configured) {
  std::erase_if(results.conditions, [&](const auto& each) { return !configured.contains(each.id); });
  std::erase_if(results.networks, [&](const auto& each) { return !configured.contains(each.link); });
  std::set<address::condition_id> appeared;
  for (auto& each : results.conditions) {
    const auto* before = result_of(t.now(), node, each.id);
    if (before != nullptr && each.spells.empty()) each.spells = before->spells; // a node sends its spells only once
    if (before != nullptr && before->lacks_interface && !each.lacks_interface) appeared.insert(each.id);
    const bool is_steady = before != nullptr && address::has_failed(before->is) == address::has_failed(each.is);
    each.since = is_steady ? before->since : t.now().has(feature::address_options) ? t.now().now() : stamp{};
  }
  if (!appeared.empty()) excuse_failures(t, node, appeared);
  if (results.conditions.empty())
    t.erase(tracking_key{node});
  else
    t.put(tracking_key{node}, std::move(results));
}

bool fits(const address::neighbourhood& n) {
  return n.own_ip.size() <= address::max_ip_text &&
         std::max(n.own_mac.size(), n.other_mac.size()) <= address::max_hardware_address_text &&
         n.reached.size() + n.silent.size() <= address::max_asked_peers;
}

refusal check_networks(const std::vector<address::neighbourhood>& all) {
  if (std::ranges::adjacent_find(all, std::greater_equal{}, &address::neighbourhood::link) != all.end())
    return refusal::bad_config;
  return all.size() <= config::max_virtual_ips && std::ranges::all_of(all, fits) ? refusal::none : refusal::too_large;
}

} // namespace tracking_rules

refusal check_tracking(const state& s, const node_name& node, const address::tracking_results& results) {
  if (is_written_off(*member_of(s, node))) return refusal::not_joined;
  if (const auto refused = tracking_rules::check_networks(results.networks); refused != refusal::none) return refused;
  const auto& all = results.conditions;
  std::size_t causes = 0;
  for (std::size_t i = 0; i < all.size(); ++i) {
    if (i > 0 && all[i].id <= all[i - 1].id) return refusal::bad_config;
    if (all[i].cause.size() > address::max_cause_bytes) return refusal::too_large;
    if (!all[i].cause.empty()) ++causes;
  }
  return all.size() <= address::max_results && causes <= address::max_causes ? refusal::none : refusal::too_large;
}

// A report that a configuration change has overtaken is not refused, because its other results are still valid.
void set_tracking(transaction& t, const node_name& node, const address::tracking_results& results) {
  tracking_rules::put_results(t, node, results, tracking_rules::configured_conditions(t.now()));
}

// Otherwise a condition that is configured again would begin with an old result.
void trim_tracking(transaction& t) {
  if (t.now().all<tracking_key>().empty()) return;
  const auto configured = tracking_rules::configured_conditions(t.now());
  for (const auto& [key, record] : table<tracking_key>(t.now().all<tracking_key>()))
    tracking_rules::put_results(t, key.node, record.value, configured);
}

} // namespace troupe::cluster::rules
