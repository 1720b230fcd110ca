#include "tools/pacemaker/cib/read.hpp"
#include "tools/pacemaker/cib/values.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace troupe::pacemaker::cib {

std::vector<resource_set> reader::read_resource_sets(pugi::xml_node element) {
  std::vector<resource_set> sets;
  for (auto child : element.children("resource_set")) {
    auto e = resolve(child);
    if (!e) continue;
    resource_set set;
    for (const char* name : {"sequential", "require-all"})
      judge(attribute(e, "id"), e, {name, notation::boolean, "taken as false"});
    set.sequential = is_true(attribute(e, "sequential"), true);
    set.id = attribute(e, "id");
    set.sequential_said = is_true(attribute(e, "sequential"), false);
    set.require_all = is_true(attribute(e, "require-all"), true);
    set.role = attribute(e, "role");
    set.action = attribute(e, "action");
    set.score_text = attribute(e, "score");
    set.kind = attribute(e, "kind");
    for (auto ref : e.children("resource_ref")) set.members.push_back(attribute(ref, "id"));
    if (!set.members.empty()) sets.push_back(std::move(set));
  }
  return sets;
}

// As very old versions had it: any of its rules is enough.
std::optional<condition> reader::read_lifetime(pugi::xml_node constraint) {
  auto e = constraint.child("lifetime");
  if (!e.child("rule")) return std::nullopt;
  condition any;
  any.all = false;
  for (auto rule : e.children("rule")) any.parts.push_back(read_rule(resolve(rule), 0));
  return any;
}

void reader::read_constraints(pugi::xml_node constraints) {
  const std::pair<text, std::vector<constraint>*> kinds[] = {{"rsc_location", &out_.locations},
                                                             {"rsc_colocation", &out_.colocations},
                                                             {"rsc_order", &out_.orders},
                                                             {"rsc_ticket", &out_.ticket_constraints}};
  for (auto e : constraints.children()) {
    if (e.type() != pugi::node_element) continue;
    auto kind = std::ranges::find(kinds, text{e.name()}, &std::pair<text, std::vector<constraint>*>::first);
    if (kind == std::end(kinds)) {
      warn(fmt::format("<{}> is not a constraint: ignored", e.name()));
      continue;
    }
    constraint c{.id = attribute(e, "id"),
                 .attributes = attributes_of(e),
                 .rules = {},
                 .sets = read_resource_sets(e),
                 .lifetime = read_lifetime(e)};
    for (auto rule : e.children("rule")) c.rules.push_back(read_scored_rule(rule));
    kind->second->push_back(std::move(c));
  }
}

} // namespace troupe::pacemaker::cib
