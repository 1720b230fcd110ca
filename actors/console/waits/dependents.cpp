#include "actors/console/waits/settled.hpp"
#include "messages/config/condition.hpp"
#include "messages/config/model.hpp"

#include <algorithm>

namespace troupe::console {

namespace dependents_detail {

// Promotions are not counted, because `running` does not say which member of a group is promoted.
bool has_alternatives(const config::resolved_order& o, const std::set<resource_name>& running) {
  const auto runs = [&](const config::subject* s) {
    return !s->members.empty() && running.contains(s->members.back()->as_resource->name);
  };
  return o.has_alternatives() && o.rule.first_action == config::action::start &&
         std::ranges::count_if(o.firsts, runs) >= std::max(o.rule.at_least, 1U);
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
  const config::model m(c);
  auto out = stopped;
  for (const auto& name : dependents_detail::with_conditions(c)) {
    const auto* group = m.named(name).parent; // a condition of one member applies to its whole group
    for (auto& r : m.members(group != nullptr && !group->numbered ? group->name : name)) out.insert(std::move(r));
  }
  const auto stops_too = [&](const config::resolved_order& o) {
    return o.is_mandatory() && o.rule.symmetrical && !dependents_detail::has_alternatives(o, running);
  };
  const auto is_mandatory = [](const config::colocation& k) { return k.weight.must(); };
  out = config::with_dependents(m, out, {.order = stops_too, .colocation = is_mandatory, .promotions = true});
  if (std::ranges::any_of(c.nodes, [&](const auto& n) { return out.contains(n.runs_in); }))
    for (const auto& r : c.resources) out.insert(r.name);
  return out;
}

} // namespace troupe::console
