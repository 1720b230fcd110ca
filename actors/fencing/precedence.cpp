#include "actors/fencing/precedence.hpp"

#include "actors/cluster/fence_conflicts.hpp"
#include "actors/cluster/holdings.hpp"
#include "actors/fencing/device_work.hpp"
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
  node_name first; // by name
};

load load_of(const cluster::state& s, const std::vector<node_name>& nodes) {
  load sum{0, 0, *std::ranges::min_element(nodes)};
  for (const auto& node : nodes)
    cluster::for_each_holder_on(s, node, [&](const cluster::holder_key& key, const cluster::holder& h) {
      const auto* what = cluster::definition_of(s, key.resource, h.definition);
      sum.weight += (what != nullptr ? what->priority : 0) + (h.role == config::role::promoted ? 1 : 0);
      ++sum.services;
    });
  return sum;
}

} // namespace

bool holds_fire(const cluster::state& s, const node_name& self) {
  const auto* m = cluster::member_of(s, self);
  return m != nullptr && (std::holds_alternative<cluster::left>(m->here) || cluster::is_told_to_go(s, *m));
}

duration fallback_time(const cluster::state& s) {
  if (!s.has(feature::agent_waits)) return {};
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
  if (behind) return a.first < b.first ? 2 : 3;
  auto is_target = [&](const node_name& node) { return cluster::is_being_fenced(s, node); };
  bool we_are = std::ranges::any_of(ours, is_target), they_are = std::ranges::any_of(theirs, is_target);
  if (we_are != they_are && s.has(feature::serial_fencing)) return we_are ? 1 : 0;
  return std::tie(b.weight, b.services, a.first) < std::tie(a.weight, a.services, b.first) ? 0 : 1;
}

} // namespace troupe::fencing
