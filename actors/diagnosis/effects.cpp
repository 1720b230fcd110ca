#include "actors/diagnosis/effects.hpp"

#include <algorithm>

namespace troupe::diagnosis {

void copies::add(const node_name& node, config::role role) {
  ++running;
  if (role == config::role::promoted) ++promoted;
  places.emplace(node, role);
}

std::set<node_name> copies::nodes(bool only_promoted) const {
  std::set<node_name> out;
  for (const auto& [node, role] : places)
    if (!only_promoted || role == config::role::promoted) out.insert(node);
  return out;
}

copies copies_of(const cluster::state& s, const resource_name& r) {
  copies out;
  cluster::for_each_holder_of(s, r, [&](const cluster::holder_key& key, const cluster::holder& h) {
    if (cluster::state_of(s, key, h) == instance_state::serving) out.add(key.node, h.role);
  });
  return out;
}

census::census(const cluster_diagnosis& d, const std::set<node_name>& ignored) {
  const resource_name* last = nullptr;
  for (const auto& [key, found] : d.state().all<cluster::holder_key>()) {
    if (const auto* previous = std::exchange(last, &key.resource); previous != nullptr && *previous == *last) continue;
    const auto instances = d.instances_of(key.resource);
    copies counted{.served = served_role(instances)};
    for (const auto& each : instances)
      if (each.state == instance_state::serving && !ignored.contains(each.node)) counted.add(each.node, each.role);
    if (counted.running > 0 || counted.served != config::role::stopped)
      all.emplace_hint(all.end(), key.resource, std::move(counted));
  }
}

const copies& census::of(const resource_name& resource) const {
  static const copies none;
  const auto found = all.find(resource);
  return found == all.end() ? none : found->second;
}

std::vector<effect> compare(const census& before, const census& after,
                            const std::vector<supervisor::planned_step>& steps) {
  using console::fate;
  std::set<std::pair<resource_name, node_name>> interrupted;
  for (const auto& step : steps)
    if (step.kind == console::step_kind::act &&
        (step.action == console::step_action::stop || step.action == console::step_action::demote))
      interrupted.emplace(step.resource, step.node);
  std::vector<effect> out;
  for (const auto& [resource, was] : before.all) {
    const auto& will = after.of(resource);
    const bool has_primary = was.promoted > 0;
    bool stays = false;
    bool continues = false;
    for (const auto& [node, role] : was.places) {
      if ((has_primary && role != config::role::promoted) || !will.nodes(has_primary).contains(node)) continue;
      stays = true;
      continues = continues || !interrupted.contains({resource, node});
    }
    if (will.served < was.served || (will.running == 0 && was.running > 0) || (has_primary && will.promoted == 0))
      out.push_back({resource, fate::down, was, will});
    else if (!continues && was.running > 0)
      out.push_back({resource, stays ? fate::restarts : fate::moves, was, will});
    else if (will.running < was.running || will.promoted < was.promoted)
      out.push_back({resource, fate::reduced, was, will});
  }
  return out;
}

} // namespace troupe::diagnosis
