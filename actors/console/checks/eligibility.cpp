#include "actors/console/checks/eligibility.hpp"

#include "actors/cluster/attributes/conditions.hpp"
#include "actors/cluster/holdings.hpp"
#include "actors/cluster/readiness.hpp"
#include "messages/config/model.hpp"
#include "messages/config/node_kinds.hpp"

#include <algorithm>

namespace troupe::console::checks {

eligibility::eligibility(const cluster::state& s)
  : state_(s)
  , order_(s.model().action_order()) {}

const config::resource* eligibility::definition(const resource_name& r) const {
  const auto* configured = cluster::standing_of(state_, r);
  return configured == nullptr ? nullptr : cluster::definition_of(state_, r, configured->defined_at);
}

bool eligibility::is_named(const resource_name& r, const std::string& name) const {
  return name == r.text || name == state_.model().group_of(r);
}

std::vector<dependency> eligibility::direct_dependencies(const resource_name& r) const {
  using config::action;
  std::vector<dependency> out;
  for (const auto& e : order_.predecessors(r)) {
    bool needs_it_up = e.first_action == action::start || e.first_action == action::promote;
    if (e.mandatory && e.choice == 0 && needs_it_up && e.then_action == action::start)
      out.push_back({e.other, e.first_action == action::promote, e.same_node});
  }
  for (const auto* k : state_.model().named(r.text).colocations()) {
    if (!k->rule.weight.must() || k->rule.what_role == config::role::promoted) continue;
    for (const auto* other : k->with.members)
      out.push_back({other->as_resource->name, k->rule.with_role == config::role::promoted && other->promotable(),
                     k->rule.by.empty() && !other->as_resource->numbered});
  }
  return out;
}

// The search does not continue behind a dependency that may run on another node.
std::vector<dependency> eligibility::dependencies(const resource_name& r) const {
  std::vector<dependency> out{{r}};
  std::set<dependency> seen;
  for (std::size_t i = 0; i < out.size(); ++i) {
    if (!out[i].colocated) continue;
    for (const auto& next : direct_dependencies(out[i].resource))
      if (next.resource != r && seen.insert(next).second) out.push_back(next);
  }
  out.erase(out.begin());
  return out;
}

bool eligibility::is_banned(const resource_name& r, const node_name& node) const {
  return std::ranges::any_of(state_.config().value.locations, [&](const config::location& l) {
    if (l.promoted || !l.weight.must_not() || !is_named(r, l.what)) return false;
    if (!l.node.empty()) return l.node == node;
    auto where = config::read_condition(l.where);
    return where && cluster::holds_on(state_, *where, node);
  });
}

bool eligibility::could_run(const resource_name& r, const node_name& node) const {
  const auto& c = state_.config().value;
  if (config::find_node(c, node) == nullptr || config::is_witness(c, node)) return false;
  auto never = config::never_on(c, node);
  auto excluded = [&](const dependency& d) {
    return d.colocated && (never.contains(d.resource) || is_banned(d.resource, node));
  };
  return !excluded({r}) && std::ranges::none_of(dependencies(r), excluded);
}

std::vector<dependency> eligibility::missing_dependencies(const resource_name& r, const node_name& node) const {
  auto out = dependencies(r);
  std::erase_if(out, [&](const dependency& d) {
    // A clone, such as a cluster file system, usually serves its own node even without a colocation.
    bool local_clone =
        cluster::standing_of(state_, d.resource)->may.max > 1 && !d.promoted && could_run(d.resource, node);
    bool active = false;
    cluster::for_each_holder_of(state_, d.resource, [&](const auto& key, const cluster::holder& h) {
      if ((d.colocated || local_clone) && key.node != node) return;
      active |= std::holds_alternative<cluster::running>(h.now) && !cluster::unfinished_action(h) &&
                (!d.promoted || h.role == config::role::promoted);
    });
    return active;
  });
  return out;
}

} // namespace troupe::console::checks
