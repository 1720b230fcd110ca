#include "conf/cluster/reloads.hpp"

#include "conf/toml/units.hpp"

#include <algorithm>
#include <iterator>

namespace troupe::conf {

namespace reloading {

// Calls visit(before, after) for the OCF resources that would restart only because of their parameters or
// their agent.
template <class Visit>
void for_each_parameter_change(const config::cluster& active, const config::cluster& next, Visit visit) {
  for (const auto& after : next.resources) {
    const auto before = std::ranges::lower_bound(active.resources, after.name, {}, &config::resource::name);
    if (before == active.resources.end() || before->name != after.name) continue;
    if ((before->params == after.params && before->agent == after.agent) || after.agent.standard != "ocf") continue;
    auto with_new_parameters = *before;
    with_new_parameters.params = after.params;
    with_new_parameters.agent = after.agent;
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
    const auto base = traits.extends.find(after.agent);
    if (before.agent != after.agent && (base == traits.extends.end() || base->second != text_of(before.agent))) return;
    const auto known = traits.reloadable.find(after.agent);
    config::parameters changed;
    std::ranges::set_symmetric_difference(before.params, after.params, std::inserter(changed, changed.end()));
    const auto is_reloadable = [&](const auto& parameter) {
      return known != traits.reloadable.end() && known->second.contains(parameter.first);
    };
    if (std::ranges::all_of(changed, is_reloadable)) out.push_back(after.name);
  });
  return out;
}

} // namespace troupe::conf
