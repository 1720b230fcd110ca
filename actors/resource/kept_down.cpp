#include "actors/resource/kept_down.hpp"

#include "messages/actions.hpp"

#include <map>
#include <string>
#include <string_view>
#include <vector>

namespace troupe::resource {

namespace {

// By the name of a resource or a group: the resources that cannot run without it, and the groups that it leaves
// unwhole.
using dependents = std::multimap<std::string_view, std::string_view>;

dependents dependents_of(const config::cluster& c) {
  dependents out;
  std::map<std::string_view, const config::group*> groups;
  for (const auto& g : c.groups) {
    groups[g.name.text] = &g;
    if (g.numbered) continue; // its members need nothing of each other
    for (std::size_t i = 0; i < g.members.size(); ++i)
      out.emplace(g.members[i].text, i + 1 < g.members.size() ? g.members[i + 1].text : g.name.text);
  }
  auto needs = [&](const std::string& who, const std::string& what) {
    auto group = groups.find(who);
    if (group == groups.end()) return void(out.emplace(what, who));
    for (const auto& member : group->second->members) out.emplace(what, member.text);
  };
  for (const auto& o : c.orders) {
    bool binds = o.kind == config::order_kind::mandatory && o.or_first.empty();
    if (binds && config::brings_up(o.first_action) && o.then_action == config::action::start) needs(o.then, o.first);
  }
  for (const auto& l : c.colocations)
    if (l.weight == score::infinity() && l.what_role != config::role::promoted) needs(l.what, l.with);
  return out;
}

} // namespace

std::set<resource_name> kept_down(const config::cluster& c, std::set<resource_name> stopped) {
  if (stopped.empty()) return stopped;
  auto edges = dependents_of(c);
  std::vector open(stopped.begin(), stopped.end());
  while (!open.empty()) {
    auto down = std::move(open.back());
    open.pop_back();
    for (auto [edge, end] = edges.equal_range(down.text); edge != end; ++edge)
      if (auto [at, fresh] = stopped.emplace(std::string(edge->second)); fresh) open.push_back(*at);
  }
  for (const auto& g : c.groups) stopped.erase(resource_name{g.name.text});
  return stopped;
}

} // namespace troupe::resource
