#include "conf/cluster/reloads.hpp"

#include <algorithm>
#include <iterator>

namespace troupe::conf {

namespace reloading {

// Calls visit(before, after) for the OCF resources that would restart only because of their parameters.
template <class Visit>
void for_each_parameter_change(const config::cluster& active, const config::cluster& next, Visit visit) {
  for (const auto& after : next.resources) {
    const auto before = std::ranges::lower_bound(active.resources, after.name, {}, &config::resource::name);
    if (before == active.resources.end() || before->name != after.name) continue;
    if (before->params == after.params || after.agent.standard != "ocf") continue;
    auto with_new_parameters = *before;
    with_new_parameters.params = after.params;
    if (config::is_same_service(with_new_parameters, after)) visit(*before, after);
  }
}

} // namespace reloading

std::set<config::agent_ref> agents_that_may_reload(const config::cluster& active, const config::cluster& next) {
  std::set<config::agent_ref> out;
  reloading::for_each_parameter_change(active, next, [&](const auto&, const auto& after) { out.insert(after.agent); });
  return out;
}

std::vector<resource_name> reloadable_resources(const config::cluster& active, const config::cluster& next,
                                                const agent_traits& traits) {
  std::vector<resource_name> out;
  reloading::for_each_parameter_change(active, next, [&](const auto& before, const auto& after) {
    const auto known = traits.reloadable.find(after.agent);
    if (known == traits.reloadable.end()) return;
    config::parameters changed;
    std::ranges::set_symmetric_difference(before.params, after.params, std::inserter(changed, changed.end()));
    if (std::ranges::all_of(changed, [&](const auto& parameter) { return known->second.contains(parameter.first); }))
      out.push_back(after.name);
  });
  return out;
}

} // namespace troupe::conf
