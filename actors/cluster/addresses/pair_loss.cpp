#include "actors/cluster/addresses/pair_loss.hpp"

#include "actors/cluster/addresses/address_tracking.hpp"
#include "actors/cluster/holdings.hpp"
#include "actors/cluster/operations/votes.hpp"

#include <algorithm>

namespace troupe::cluster {

std::vector<resource_name> pair_addresses(const state& s) {
  std::vector<resource_name> out;
  if (!is_plain_pair(s)) return out;
  for (const auto& r : s.config().value.resources)
    if (r.pair_failover) out.push_back(r.name);
  return out;
}

bool has_only_pair_addresses(const state& s) {
  const auto& c = s.config().value;
  return is_plain_pair(s) && !c.resources.empty() &&
         std::ranges::all_of(c.resources, &config::resource::pair_failover) &&
         std::ranges::none_of(c.nodes, &config::node::is_always_fenced);
}

bool holds_only_pair_addresses(const state& s, const node_name& node) {
  const auto* configured = config::find_node(s.config().value, node);
  if (configured == nullptr || configured->is_always_fenced() || pair_addresses(s).empty()) return false;
  const auto has_key = [&](const resource_name& r) { return has_pair_failover(s, r); };
  const auto* unprobed = s.find(inventory_key{node});
  bool only = unprobed == nullptr || std::ranges::all_of(unprobed->value.pending, has_key);
  for_each_holder_on(s, node, [&](const holder_key& key, const holder&) { only = only && has_key(key.resource); });
  return only;
}

static bool fails_required_condition(const state& s, const resource_name& resource, const node_name& node) {
  return std::ranges::any_of(conditions_of(*s.model().named(resource.text).as_resource), [&](const auto& c) {
    const auto* found = result_of(s, node, c.id);
    return (c.link || c.track.required) && c.applies_to(node) && found != nullptr && address::has_failed(found->is);
  });
}

std::set<resource_name> servable_alone(const state& s, const node_name& node) {
  std::set<resource_name> out;
  if (!peer_in_pair(s, node)) return out;
  const auto forbidden = prohibitions_on(s, node);
  for (const auto& together : config::address_sets(s.model())) {
    if (std::ranges::any_of(together, [&](const auto& r) { return fails_required_condition(s, r, node); })) continue;
    for (const auto& r : together)
      if (has_pair_failover(s, r) && !forbidden.contains(r)) out.insert(r);
  }
  return out;
}

bool pair_can_spare(const state& s, const node_name& going, log_index asking) {
  const auto peer = peer_in_pair(s, going);
  return peer && has_only_pair_addresses(s) && can_be_relied_on(s, *peer, asking);
}

} // namespace troupe::cluster
