#include "actors/operations/deferral.hpp"

#include "actors/cluster/holdings.hpp"
#include "actors/cluster/what_if.hpp"
#include "actors/supervisor/actions/plan.hpp"

#include <algorithm>
#include <set>

namespace troupe::operations {

namespace deferral {

// Without the node, which may differ between two plans that do the same for a resource.
using action_set = std::set<std::pair<resource_name, supervisor::step_action>>;

bool has_unmanaged(const cluster::state& s) {
  return !std::ranges::all_of(s.config().value.resources, &config::resource::managed);
}

action_set actions_of(cluster::state s, std::optional<config::cluster> configuration, const observations& seen) {
  const supervisor::plan_question question{
      .configuration = std::move(configuration), .now = seen.now, .with_reasons = false};
  action_set out;
  for (const auto& step : supervisor::make_plan(std::move(s), question, seen.self).steps)
    if (step.kind == supervisor::step_kind::act) out.emplace(step.resource, step.action);
  return out;
}

action_set actions_if_managed(const cluster::state& s, const observations& seen) {
  std::optional<config::cluster> all_managed;
  if (has_unmanaged(s))
    for (auto& r : all_managed.emplace(s.config().value).resources) r.managed = true;
  const auto end_maintenance = [](auto& t) { cluster::suppose_lifted(t, command::directive_kind::maintenance); };
  return actions_of(cluster::what_if(s, end_maintenance), std::move(all_managed), seen);
}

} // namespace deferral

std::vector<resource_name> deferred_resources(const cluster::state& before, const cluster::state& after,
                                              const observations& seen) {
  using namespace deferral;
  const auto is_maintenance = [](const auto& row) { return row.first.kind == command::directive_kind::maintenance; };
  if (std::ranges::none_of(after.all<cluster::directive_key>(), is_maintenance) && !has_unmanaged(after)) return {};
  auto actions = actions_if_managed(after, seen);
  if (!actions.empty())
    for (const auto& each : actions_of(after, std::nullopt, seen)) actions.erase(each);
  if (!actions.empty())
    for (const auto& each : actions_if_managed(before, seen)) actions.erase(each);
  std::vector<resource_name> out;
  for (const auto& [resource, action] : actions)
    // A new resource may be running already, as in a takeover. Only its probes can tell.
    if (cluster::standing_of(before, resource) != nullptr && (out.empty() || out.back() != resource))
      out.push_back(resource);
  return out;
}

} // namespace troupe::operations
