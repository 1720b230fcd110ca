#include "actors/console/inquiry/excerpt.hpp"

#include "messages/config/clone_id.hpp"

#include <algorithm>

namespace troupe::console {

std::set<std::string> names_concerning(const config::cluster& c, const std::string& id) {
  std::set<std::string> names{id, id.substr(0, id.find(':'))};
  if (const auto suffix = config::default_clone_id({}); id.ends_with(suffix))
    names.insert(id.substr(0, id.size() - suffix.size()));
  for (const auto& r : c.resources)
    if (r.clone_id == id) names.insert(r.name.text);
  const auto named = names;
  for (const auto& g : c.groups) {
    const auto is_named = [&](const auto& name) { return named.contains(name.text); };
    if (g.clone_id != id && !is_named(g.name) && std::ranges::none_of(g.members, is_named)) continue;
    names.insert(g.name.text);
    for (const auto& member : g.members) names.insert(member.text);
  }
  return names;
}

config::cluster excerpt_of(const config::cluster& c, const std::string& id) {
  const auto names = names_concerning(c, id);
  config::cluster out;
  out.name = c.name;
  out.fencing = c.fencing;
  out.stickiness = c.stickiness;
  out.nodes = c.nodes;
  out.devices = c.devices;
  for (const auto& r : c.resources)
    if (names.contains(r.name.text)) out.resources.push_back(r);
  for (const auto& g : c.groups)
    if (names.contains(g.name.text)) out.groups.push_back(g);
  for (const auto& o : c.orders)
    if (o.at_least > 1 && names.contains(o.first)) out.orders.push_back(o);
  return out;
}

} // namespace troupe::console
