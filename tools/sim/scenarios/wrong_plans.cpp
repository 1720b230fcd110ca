#include "tools/sim/scenarios/wrong_plans.hpp"

#include "actors/cluster/holdings.hpp"

#include <algorithm>
#include <vector>

namespace troupe::sim {

using command::relies_on;
using config::action;

namespace {

struct instance {
  cluster::holder_key key;
  const cluster::holder* is;
};

relies_on cell_of(const cluster::state& s, const cluster::holder_key& key) {
  relies_on one{relies_on::what::cell, key.resource, key.ordinal, key.node, {}};
  one.version = cluster::version_of(s, one);
  return one;
}

// Of a resource that is drawn; all of them run where the cluster has started them, and nothing is done to them.
std::vector<instance> some_instances(const cluster::state& s, random_source& random) {
  auto& resources = s.config().resources;
  if (resources.empty()) return {};
  auto r = resources.begin();
  std::advance(r, static_cast<std::ptrdiff_t>(random.below(resources.size())));
  std::vector<instance> all;
  bool quiet = true;
  for (auto& [key, found] : s.all<cluster::holder_key>()) {
    if (key.resource != r->first) continue;
    auto& h = found.value;
    quiet = quiet && !h.open && !h.found && std::holds_alternative<cluster::running>(h.now) &&
            cluster::acting_session(s, key.node);
    all.push_back({key, &h});
  }
  return quiet ? all : std::vector<instance>{};
}

command::act act_on(const cluster::state& s, const resource_name& r, const node_name& node, action what) {
  return {{r, 0, node}, what, cluster::acting_session(s, node).value_or(session_id{}), {}};
}

// [K1] One more than may be.
std::optional<command::body> one_too_many(const cluster::state& s, const std::vector<instance>& all) {
  auto& r = all.front().key.resource;
  if (all.size() < s.config().resources.at(r).may.max) return std::nullopt;
  for (auto& [key, m] : s.all<cluster::member_key>()) {
    bool runs = std::ranges::any_of(all, [&key = key](auto& i) { return i.key.node == key.node; });
    if (runs || !cluster::acting_session(s, key.node)) continue;
    auto act = act_on(s, r, key.node, action::start);
    for (auto& i : all) act.ifs.push_back(cell_of(s, i.key));
    return act;
  }
  return std::nullopt;
}

// [K2] One promoted too many.
std::optional<command::body> another_primary(const cluster::state& s, const std::vector<instance>& all) {
  auto promoted = [](auto& i) { return i.is->role == config::role::promoted; };
  auto& r = all.front().key.resource;
  auto most = s.config().resources.at(r).may.promoted_max;
  auto next = std::ranges::find_if_not(all, promoted);
  if (most == 0 || next == all.end() || std::ranges::count_if(all, promoted) < static_cast<std::ptrdiff_t>(most))
    return std::nullopt;
  auto act = act_on(s, r, next->key.node, action::promote);
  for (auto& i : all) act.ifs.push_back(cell_of(s, i.key));
  return act;
}

} // namespace

std::optional<command::body> wrong_plan(const cluster::state& s, random_source& random) {
  auto kind = random.below(4);
  auto all = some_instances(s, random);
  if (all.empty()) return std::nullopt;
  auto& any = all[random.below(all.size())].key;
  auto stop = act_on(s, any.resource, any.node, action::stop);
  switch (kind) {
  case 0: return one_too_many(s, all);
  case 1: return another_primary(s, all);
  case 2: // [K4] for an earlier life
    --stop.session.value;
    return stop;
  default: { // [K5] for reasons that were
    relies_on then{relies_on::what::cell, any.resource, any.ordinal, any.node, cell_of(s, any).version};
    --then.version.value;
    stop.ifs.push_back(then);
    return stop;
  }
  }
}

} // namespace troupe::sim
