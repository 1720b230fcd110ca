#include "tools/sim/judges/excuses.hpp"

#include "actors/cluster/holdings.hpp"
#include "tools/sim/judges/plans.hpp"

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
    for (const auto& o : c.orders) tie(o.first, o.then);
    for (const auto& k : c.colocations)
      if (k.weight.must() || k.weight.must_not()) tie(k.what, k.with);
  }
  return resources;
}

resource_names affected_by_requests(const cluster::state& s) {
  resource_names affected;
  bool fewer_nodes = false;
  for (const auto& [key, request] : s.all<cluster::directive_key>()) {
    affected.merge(excuses_detail::subjects_of(s, key));
    fewer_nodes |= excuses_detail::names_a_node(s, key);
  }
  if (fewer_nodes)
    for (const auto& r : s.config().value.resources)
      if (places(s, r.name.text).empty()) affected.insert(r.name.text);
  return tied_to(s.config().value, std::move(affected));
}

void excuse_book::read(instant at, const cluster::state& s) {
  for (auto& [what, until] : until_) until = std::min(until, at);
  read_requests(s);
  read_failures(s);
  for (const auto& [key, m] : s.all<cluster::member_key>()) read_member(s, key.node, m.value);
}

void excuse_book::read_requests(const cluster::state& s) {
  using command::directive_kind;
  for (const auto& r : s.config().value.resources)
    if (!r.managed || r.target == config::role::stopped) excuse(r.name.text);
  for (const auto& [key, request] : s.all<cluster::directive_key>()) {
    if (excuses_detail::names_a_node(s, key)) open({entry_kind::barred, "", node_name{key.subject}});
    bool lowers_role = key.kind == directive_kind::target_role && (request.value.role == config::role::stopped ||
                                                                   most_promoted(s.config().value, key.subject) > 0);
    if (lowers_role || key.kind == directive_kind::maintenance || cluster::is_shutdown_lock(key, request.value))
      for (const auto& r : excuses_detail::subjects_of(s, key)) excuse(r);
  }
}

void excuse_book::read_failures(const cluster::state& s) {
  for (const auto& [key, h] : s.all<cluster::holder_key>()) {
    if (!std::holds_alternative<cluster::stop_failed>(h.value.now)) continue;
    excuse(key.resource.text);
    open({entry_kind::barred, "", key.node});
  }
  for (const auto& [key, f] : s.all<cluster::failure_key>()) {
    open({entry_kind::barred, key.resource.text, key.node});
    bool backs_off = f.value.in_a_row() > 1 && belongs_on(s, key.resource.text, key.node);
    if (backs_off) excuse(key.resource.text);
  }
}

void excuse_book::read_member(const cluster::state& s, const node_name& node, const cluster::member& m) {
  bool joined = std::holds_alternative<cluster::joined>(m.here);
  const auto* attempt = s.find(cluster::attempt_key{node});
  bool being_fenced = attempt != nullptr && attempt->value.ended == cluster::attempt::end::open;
  bool gated = joined && (m.acts_from > s.now() || being_fenced || !has_its_disks(s, node)); // [K7]
  if (gated) open({entry_kind::barred, "", node});
  if (gated || std::holds_alternative<cluster::under_suspicion>(m.here)) // [K8]
    for (const auto& r : excuses_detail::bound_to(s, node)) excuse(r);
  else if (cluster::is_braked(s, m)) // still suspected, but not what its watchdog has freed
    for (const auto& r : s.config().value.resources)
      if (cluster::may_be_active_on(s, r.name, node).active > 0) excuse(r.name.text);
  if (std::holds_alternative<cluster::lost>(m.here))
    for (const auto& r : excuses_detail::bound_to(s, node)) open({entry_kind::awaits_fencing, r, node});
}

bool excuse_book::held(const entry& e, instant since) const {
  auto found = until_.find(e);
  return found != until_.end() && found->second > since;
}

bool excuse_book::excused(const std::string& resource, instant since) const {
  return held({entry_kind::excused, resource, {}}, since);
}

bool excuse_book::barred(const std::string& resource, const node_name& node, instant since) const {
  return held({entry_kind::barred, "", node}, since) || held({entry_kind::barred, resource, node}, since);
}

bool excuse_book::awaited_fencing(const std::string& resource, const node_name& node, instant since) const {
  return held({entry_kind::awaits_fencing, resource, node}, since);
}

} // namespace troupe::sim
