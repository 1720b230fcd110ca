#include "actors/console/health/dependents.hpp"

#include "messages/config/condition.hpp"

#include <algorithm>
#include <map>

namespace troupe::console {

namespace dependents_detail {

using groups_by_name = std::map<std::string, const config::group*>; // also by the names of their members

// Promotions are not counted, because `running` does not say which member of a group is promoted.
bool has_alternatives(const config::order& rule, const groups_by_name& groups, const std::set<resource_name>& running) {
  const auto runs = [&](const std::string& name) {
    const bool is_group = groups.contains(name) && groups.at(name)->name.text == name;
    return running.contains(is_group ? groups.at(name)->members.back() : resource_name{name});
  };
  return !rule.or_first.empty() && rule.first_action == config::action::start &&
         std::ranges::count_if(rule.or_first, runs) + (runs(rule.first) ? 1 : 0) >= std::max(rule.at_least, 1U);
}

// Both sides name a resource or a group.
std::multimap<std::string, std::string> direct_dependents(const config::cluster& c, const groups_by_name& groups,
                                                          const std::set<resource_name>& running) {
  std::multimap<std::string, std::string> out;
  for (const auto& g : c.groups)
    for (std::size_t i = 1; i < g.members.size() && !g.numbered; ++i)
      out.emplace(g.members[i - 1].text, g.members[i].text);
  for (const auto& r : c.resources) // only a complete instance of a group is promoted
    if (r.promotable && groups.contains(r.name.text)) out.emplace(groups.at(r.name.text)->name.text, r.name.text);
  for (const auto& rule : c.colocations)
    if (rule.weight == score::infinity()) out.emplace(rule.with, rule.what);
  for (const auto& rule : c.orders) {
    if (rule.kind != config::order_kind::mandatory || !rule.symmetrical || has_alternatives(rule, groups, running))
      continue;
    out.emplace(rule.first, rule.then);
    for (const auto& other : rule.or_first) out.emplace(other, rule.then);
  }
  return out;
}

bool uses_attributes(const config::location& rule) {
  if (!rule.score_of.empty()) return true;
  if (rule.where.empty()) return false;
  const auto where = config::read_condition(rule.where);
  return where && std::ranges::any_of(config::attributes_in(*where),
                                      [](const auto& name) { return name != config::node_itself; });
}

std::vector<std::string> with_conditions(const config::cluster& c) {
  std::vector<std::string> out;
  for (const auto& rule : c.locations)
    if (uses_attributes(rule)) out.push_back(rule.what);
  for (const auto& r : c.resources)
    if (!r.tracks.empty()) out.push_back(r.name.text);
  return out;
}

} // namespace dependents_detail

std::set<resource_name> possible_dependents(const config::cluster& c, const std::set<resource_name>& stopped,
                                            const std::set<resource_name>& running) {
  if (stopped.empty()) return {};
  dependents_detail::groups_by_name groups;
  for (const auto& g : c.groups) {
    groups[g.name.text] = &g;
    for (const auto& member : g.members) groups[member.text] = &g;
  }
  auto open = dependents_detail::with_conditions(c);
  for (auto& name : open) // a condition of one member applies to its whole group
    if (groups.contains(name) && !groups.at(name)->numbered) name = groups.at(name)->name.text;
  for (const auto& r : stopped) open.push_back(r.text);
  auto unvisited = dependents_detail::direct_dependents(c, groups, running);
  const auto follow = [&](const std::string& name) {
    while (auto edge = unvisited.extract(name)) open.push_back(std::move(edge.mapped()));
  };
  std::set<resource_name> out;
  std::set<std::string> seen;
  while (!open.empty()) {
    const auto name = std::move(open.back());
    open.pop_back();
    if (!seen.insert(name).second) continue;
    const auto* group = groups.contains(name) ? groups.at(name) : nullptr;
    if (group != nullptr && group->name.text == name) {
      for (const auto& member : group->members) open.push_back(member.text);
    } else {
      out.insert(resource_name{name});
      follow(name);
      if (group != nullptr) follow(group->name.text);
    }
  }
  if (std::ranges::any_of(c.nodes, [&](const auto& n) { return out.contains(n.runs_in); }))
    for (const auto& r : c.resources) out.insert(r.name);
  return out;
}

} // namespace troupe::console
