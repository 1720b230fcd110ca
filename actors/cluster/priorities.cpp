#include "actors/cluster/priorities.hpp"

#include <algorithm>

namespace troupe::cluster {

using name_graph = std::multimap<std::string, std::string>;

// A group is two vertices. An order leads to its name, from which all members follow, and starts from "NAME/then",
// which follows from all members. No resource name contains a slash.
static name_graph awaited_names(const config::cluster& c) {
  name_graph awaited;
  for (const auto& g : c.groups)
    for (std::size_t i = 0; i < g.members.size(); ++i) {
      awaited.emplace(g.name.text, g.members[i].text);
      awaited.emplace(g.members[i].text, g.name.text + "/then");
      if (i > 0 && !g.numbered) awaited.emplace(g.members[i].text, g.members[i - 1].text);
    }
  for (const auto& o : c.orders) {
    if (o.kind == config::order_kind::serial) continue;
    for (const auto& then : {o.then, o.then + "/then"}) {
      awaited.emplace(then, o.first);
      for (const auto& other : o.or_first) awaited.emplace(then, other);
    }
  }
  return awaited;
}

priorities::priorities(const config::cluster& c) {
  if (std::ranges::all_of(c.resources, [](const auto& r) { return r.priority == 0; })) return;
  const auto awaited = awaited_names(c);
  std::multimap<std::int32_t, std::string, std::greater<>> highest_first;
  for (const auto& r : c.resources) highest_first.emplace(r.priority, r.name.text);
  for (const auto& [priority, name] : highest_first)
    for (std::vector open{name}; !open.empty();) {
      const auto next = std::move(open.back());
      open.pop_back();
      if (!by_name_.try_emplace(next, priority).second) continue;
      for (auto [at, end] = awaited.equal_range(next); at != end; ++at) open.push_back(at->second);
    }
}

std::int32_t priorities::of(const resource_name& resource) const {
  const auto found = by_name_.find(resource.text);
  return found == by_name_.end() ? 0 : found->second;
}

} // namespace troupe::cluster
