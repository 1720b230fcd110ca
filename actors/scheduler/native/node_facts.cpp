#include "actors/scheduler/native/node_facts.hpp"

#include "actors/cluster/attributes/conditions.hpp"
#include "messages/config/model.hpp"

#include <algorithm>
#include <map>

namespace troupe::scheduler {

// The number of a text: its place among those that were asked for.
static std::int32_t number_among(std::vector<std::string>& known, const std::string& text) {
  auto at = std::ranges::find(known, text);
  if (at == known.end()) at = known.insert(at, text);
  return static_cast<std::int32_t>(at - known.begin());
}

bool capacity_counts(const config::cluster& c) {
  return c.placement != config::placement_policy::spread ||
         std::ranges::any_of(c.resources, [](const config::resource& r) { return !r.uses.empty(); });
}

void add_capacity(facts& f, const config::cluster& c) {
  if (!capacity_counts(c)) return;
  f.how.reserves_unmanaged = true;
  f.how.strategy = c.placement == config::placement_policy::balanced ? placement::balanced
                   : c.placement == config::placement_policy::packed ? placement::minimal
                                                                     : placement::utilization;
  for (auto n : ids_of(f.nodes)) {
    auto& has = f.nodes[n].capacity;
    for (const auto& [kind, amount] : c.nodes[n.at()].capacity)
      has.emplace_back(number_among(f.amount_names, kind), amount);
    std::ranges::sort(has);
  }
  for (std::size_t r = 0; r < c.resources.size(); ++r)
    for (const auto& [kind, amount] : c.resources[r].uses)
      f.resources[resource_id{r}].uses.push_back({number_among(f.amount_names, kind), amount});
}

void add_shared_attributes(facts& f, const cluster::state& s, const config::cluster& c) {
  std::vector<std::string> names;
  std::vector<std::string> values;
  for (std::size_t i = 0; i < c.colocations.size(); ++i)
    if (!c.colocations[i].by.empty()) f.colocations[i].node_attribute = number_among(names, c.colocations[i].by);
  for (std::size_t name = 0; name < names.size(); ++name)
    for (auto n : ids_of(f.nodes))
      if (const auto* said = cluster::known_of(s, c.nodes[n.at()].name, names[name]))
        f.nodes[n].attributes.emplace_back(static_cast<std::int32_t>(name), number_among(values, *said));
}

std::set<std::string> needed_by_machine(const config::model& whole, const resource_name& machine) {
  config::dependency_walk needed(config::dependency_walk::to_dependencies,
                                 {.order = &config::resolved_order::is_mandatory, .alternatives = false});
  std::set<std::string> found;
  for (const auto* r : needed.add(whole.named(machine.text))) found.emplace(r->parent ? r->parent->name : r->name);
  return found;
}

} // namespace troupe::scheduler
