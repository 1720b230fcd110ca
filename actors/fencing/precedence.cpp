#include "actors/fencing/precedence.hpp"

#include "actors/cluster/addresses/address_tracking.hpp"
#include "actors/cluster/fencing/fence_conflicts.hpp"
#include "actors/cluster/holdings.hpp"
#include "actors/fencing/device_work.hpp"
#include "actors/fencing/turn_schedule.hpp"
#include "messages/config/storage_fencing.hpp"
#include "messages/level.hpp"

#include <algorithm>
#include <set>
#include <tuple>

namespace troupe::fencing {

namespace {

struct load {
  std::int64_t weight = 0;
  std::size_t services = 0;
  bool takes_resources = false; // a node is not in standby
  node_name first;              // by name

  void add(const config::resource* what, config::role role) {
    weight += (what != nullptr ? what->priority : 0) + (role == config::role::promoted ? 1 : 0);
    ++services;
  }
};

load load_of(const cluster::state& s, const std::vector<node_name>& nodes) {
  const auto stays = [&](const resource_name& resource, const node_name& node) {
    return cluster::left_alone(s, resource, node, cluster::group_of(s, resource));
  };
  load sum{.first = *std::ranges::min_element(nodes)};
  for (const auto& node : nodes)
    cluster::for_each_holder_on(s, node, [&](const cluster::holder_key& key, const cluster::holder& h) {
      if (stays(key.resource, node)) sum.add(cluster::definition_of(s, key.resource, h.definition), h.role);
    });
  for (const auto& [key, row] : s.all<cluster::assignment_key>())
    for (const auto& place : row.value.places) {
      const auto* configured = cluster::standing_of(s, key.resource);
      if (configured != nullptr && std::ranges::count(nodes, place.node) > 0 && !stays(key.resource, place.node))
        sum.add(cluster::definition_of(s, key.resource, configured->defined_at), place.role);
    }
  sum.takes_resources = std::ranges::any_of(nodes, [&](const node_name& node) {
    return s.find(cluster::directive_key{command::directive_kind::standby, node.text}) == nullptr;
  });
  return sum;
}

} // namespace

bool holds_fire(const cluster::state& s, const node_name& self) {
  const auto* m = cluster::member_of(s, self);
  return m != nullptr && (std::holds_alternative<cluster::left>(m->here) || cluster::is_told_to_go(s, *m));
}

duration fallback_time(const cluster::state& s) {
  for (const auto& v : s.constitution().voters) {
    std::set<std::uint32_t> levels;
    for (const auto& d : s.config().value.devices)
      if (config::switches_power_of(d, v.node)) levels.insert(d.level);
    if (levels.size() > 1) return least_answer_wait;
  }
  return {};
}

int turn_to_shoot(const cluster::state& s, const std::vector<node_name>& ours, const std::vector<node_name>& theirs,
                  bool behind) {
  auto a = load_of(s, ours), b = load_of(s, theirs);
  if (behind) return last_turn(a.first < b.first);
  auto is_target = [&](const node_name& node) { return cluster::is_being_fenced(s, node); };
  bool we_are = std::ranges::any_of(ours, is_target), they_are = std::ranges::any_of(theirs, is_target);
  if (we_are != they_are) return we_are ? 1 : 0;
  const auto rank = [](const load& l) { return std::tie(l.weight, l.services, l.takes_resources); };
  return std::tuple(rank(b), a.first) < std::tuple(rank(a), b.first) ? 0 : 1;
}

std::set<address::condition_id> conditions_met_by(const cluster::state& s, const std::vector<node_name>& nodes) {
  std::set<address::condition_id> out;
  for (const auto* r : cluster::tracked_resources(s.config().value)) {
    if (cluster::wanted_role(s, *r, cluster::group_of(s, r->name)) == config::role::stopped) continue;
    const auto conditions = cluster::conditions_of(*r);
    const auto can_serve = [&](const node_name& node) {
      const auto holds = [&](const cluster::address_condition& c) {
        if (!c.applies_to(node) || c.track.weight != 0) return true;
        const auto* found = cluster::result_of(s, node, c.id);
        return found != nullptr && !address::has_failed(found->is);
      };
      return s.find(cluster::directive_key{command::directive_kind::standby, node.text}) == nullptr &&
             !cluster::is_unfit(s, r->name, node) && std::ranges::all_of(conditions, holds);
    };
    if (std::ranges::none_of(nodes, can_serve)) continue;
    for (const auto& c : conditions)
      if (c.track.weight == 0) out.insert(c.id);
  }
  return out;
}

} // namespace troupe::fencing
