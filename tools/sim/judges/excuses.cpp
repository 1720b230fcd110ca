#include "tools/sim/judges/excuses.hpp"

#include "actors/cluster/holdings.hpp"
#include "tools/sim/judges/restraints.hpp"

#include <algorithm>

namespace troupe::sim {

namespace excuses_detail {

// Active on the node, assigned to it, or not yet probed there.
resource_names bound_to(const cluster::state& s, const node_name& node) {
  resource_names bound;
  cluster::for_each_holder_on(s, node, [&](const auto& key, const auto&) { bound.insert(key.resource.text); });
  if (const auto* unprobed = s.find(cluster::inventory_key{node}))
    for (const auto& r : unprobed->value.pending) bound.insert(r.text);
  for (const auto& [key, assigned] : s.all<cluster::assignment_key>())
    if (std::ranges::count(assigned.value.places, node, &command::placement::node) != 0)
      bound.insert(key.resource.text);
  return bound;
}

bool names_a_node(const cluster::state& s, const cluster::directive_key& key) {
  return cluster::member_of(s, node_name{key.subject}) != nullptr;
}

resource_names subjects_of(const cluster::state& s, const cluster::directive_key& key) {
  if (names_a_node(s, key)) return bound_to(s, node_name{key.subject});
  resource_names named;
  if (key.subject.empty())
    for (const auto& r : s.config().value.resources) named.insert(r.name.text);
  else
    for (auto& r : members_of(s.config().value, key.subject)) named.insert(std::move(r));
  return named;
}

} // namespace excuses_detail

resource_names tied_to(const config::cluster& c, resource_names resources) {
  auto tie = [&](const std::string& a, const std::string& b) {
    auto both = members_of(c, a);
    std::ranges::move(members_of(c, b), std::back_inserter(both));
    if (std::ranges::any_of(both, [&](const auto& r) { return resources.contains(r); }))
      resources.insert(both.begin(), both.end());
  };
  for (std::size_t known = 0; known != resources.size();) {
    known = resources.size();
    for (const auto& g : c.groups) tie(g.name.text, g.name.text);
    for (const auto& o : c.orders) {
      tie(o.first, o.then);
      for (const auto& other : o.or_first) tie(other, o.then);
    }
    for (const auto& k : c.colocations)
      if (k.weight.must() || k.weight.must_not()) tie(k.what, k.with);
  }
  return resources;
}

resource_names ordered_before(const config::cluster& c, const resource_names& resources) {
  resource_names found;
  auto follow = [&](const std::string& then, const std::string& first) {
    auto holds = [&](const auto& r) { return resources.contains(r) || found.contains(r); };
    if (std::ranges::none_of(members_of(c, then), holds)) return;
    for (auto& r : members_of(c, first)) found.insert(r);
  };
  for (std::size_t known = SIZE_MAX; std::exchange(known, found.size()) != found.size();) {
    for (const auto& g : c.groups)
      for (std::size_t i = 1; i < g.members.size() && !g.numbered; ++i)
        follow(g.members[i].text, g.members[i - 1].text);
    for (const auto& o : c.orders) {
      if (o.kind != config::order_kind::mandatory || !o.symmetrical) continue;
      follow(o.then, o.first);
      for (const auto& other : o.or_first) follow(o.then, other);
    }
  }
  return found;
}

resource_names affected_by_requests(const cluster::state& s) {
  resource_names affected;
  bool fewer_nodes = false;
  for (const auto& [key, request] : s.all<cluster::directive_key>()) {
    if (key.kind == command::directive_kind::rolling) continue; // only a record of progress
    affected.merge(excuses_detail::subjects_of(s, key));
    fewer_nodes |= excuses_detail::names_a_node(s, key);
  }
  for (const auto& r : s.config().value.resources)
    if (!r.managed || r.target == config::role::stopped) affected.insert(r.name.text);
  if (fewer_nodes)
    for (const auto& r : s.config().value.resources)
      if (places(s, r.name.text).empty()) affected.insert(r.name.text);
  return tied_to(s.config().value, std::move(affected));
}

} // namespace troupe::sim
