#include "actors/cluster/addresses/plain_pair.hpp"

#include "actors/cluster/addresses/address_tracking.hpp"
#include "actors/cluster/attributes/conditions.hpp"
#include "actors/cluster/holdings.hpp"
#include "actors/cluster/requests/directive_claims.hpp"
#include "messages/config/model.hpp"

#include <algorithm>

namespace troupe::cluster {

namespace pair_detail {

using command::directive_kind;

bool is_left_alone(const state& s, const resource_name& resource, const node_name& node) {
  const auto group = group_of(s, resource);
  bool found = left_alone(s, resource, node, group);
  for_each_holder_of(s, resource, [&](const holder_key& key, const holder&) {
    found = found || left_alone(s, resource, key.node, group);
  });
  return found;
}

bool is_in_standby(const state& s, const node_name& node) {
  const auto* standby = s.find(directive_key{directive_kind::standby, node.text});
  return standby != nullptr && std::ranges::any_of(claims_of(standby->value), [](const directive* claim) {
           return claim->origin.kind != command::origin_kind::node_shutdown;
         });
}

bool forbids(const state& s, const config::location& l, const node_name& node) {
  if (l.promoted || !l.weight.must_not()) return false;
  if (l.where.empty()) return l.node == node;
  const auto condition = config::read_condition(l.where);
  return (l.node.empty() || l.node == node) && condition && holds_on(s, *condition, node);
}

bool is_banned(const state& s, const resource_name& resource, const node_name& node) {
  return std::ranges::any_of(std::array{resource.text, group_of(s, resource)}, [&](const std::string& subject) {
    const auto applies = [&](const config::location& l) { return l.what == subject && forbids(s, l, node); };
    return !subject.empty() && (s.find(directive_key{directive_kind::ban, subject, node}) != nullptr ||
                                std::ranges::any_of(s.config().value.locations, applies));
  });
}

std::set<resource_name> stopped_addresses(const state& s) {
  std::set<resource_name> stopped;
  for (const auto& r : s.config().value.resources)
    if (r.pair_failover && (!is_to_run(s, r.name) || !missing_ticket(s, r.name).empty())) stopped.insert(r.name);
  return config::with_dependents(s.model(), std::move(stopped),
                                 {.order = &config::resolved_order::is_mandatory,
                                  .colocation = [](const config::colocation& k) { return k.weight.must(); },
                                  .alternatives = false});
}

} // namespace pair_detail

bool is_plain_pair(const state& s) {
  const auto& nodes = s.config().value.nodes;
  const auto& voters = s.constitution().voters;
  return nodes.size() == 2 && voters.size() == 1 &&
         std::ranges::none_of(nodes, [](const config::node& n) { return n.witness || n.light; }) &&
         config::find_node(s.config().value, voters.front().node) != nullptr;
}

std::optional<node_name> peer_in_pair(const state& s, const node_name& node) {
  if (!is_plain_pair(s) || config::find_node(s.config().value, node) == nullptr) return std::nullopt;
  const auto& nodes = s.config().value.nodes;
  return nodes[0].name == node ? nodes[1].name : nodes[0].name;
}

bool has_pair_failover(const state& s, const resource_name& resource) {
  const auto* configured = s.model().named(resource.text).as_resource;
  return configured != nullptr && configured->pair_failover;
}

bool fails_over_in_pair(const state& s, const resource_name& resource) {
  return is_plain_pair(s) && has_pair_failover(s, resource);
}

bool is_observed(const state& s, const holder_key& key) {
  const auto* lease = s.find(address_lease_key{key.node});
  return lease != nullptr && std::ranges::binary_search(lease->value.observed, key.resource) &&
         fails_over_in_pair(s, key.resource);
}

bool may_adopt(const state& s, const resource_name& resource, const node_name& node) {
  const auto* m = member_of(s, node);
  if (m == nullptr || m->boot.value == 0 || is_away(*m) || standing_of(s, resource) == nullptr) return false;
  if (s.find(holder_key{resource, 0, node, m->boot}) != nullptr)
    return config::is_address(*s.model().named(resource.text).as_resource);
  if (!has_pair_failover(s, resource)) return false;
  // A holder is not replaced in maintenance, nor in a cluster that has grown meanwhile.
  return !is_held(s, resource) || (is_plain_pair(s) && !pair_detail::is_left_alone(s, resource, node));
}

const address::addresses_served* served_in(const command::body& what) {
  const auto* report = std::get_if<command::address_report>(&what);
  return report != nullptr ? std::get_if<address::addresses_served>(&report->what) : nullptr;
}

std::map<resource_name, prohibition> prohibitions_on(const state& s, const node_name& node) {
  namespace detail = pair_detail;
  std::map<resource_name, prohibition> out;
  const auto stopped = detail::stopped_addresses(s);
  const bool in_standby = detail::is_in_standby(s, node);
  std::set<resource_name> tested;
  for (const auto* r : tracked_on(s.config().value, node)) tested.insert(r->name);
  for (const auto& together : config::address_sets(s.model())) {
    if (!has_pair_failover(s, together.front())) continue;
    const bool banned = std::ranges::any_of(together, [&](const resource_name& r) {
      return !stopped.contains(r) && (!tested.contains(r) || detail::is_banned(s, r, node));
    });
    for (const auto& r : together) {
      if (detail::is_left_alone(s, r, node)) out.emplace(r, prohibition::maintenance);
      if (stopped.contains(r)) out.emplace(r, prohibition::stopped);
      if (in_standby) out.emplace(r, prohibition::standby);
      if (banned) out.emplace(r, prohibition::banned);
    }
  }
  return out;
}

} // namespace troupe::cluster
