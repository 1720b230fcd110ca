#include "actors/console/checks/debug_start.hpp"

#include "actors/cluster/attributes/conditions.hpp"
#include "actors/cluster/holdings.hpp"
#include "actors/console/checks/eligibility.hpp"
#include "actors/supervisor/actions/situation.hpp"
#include "messages/config/node_kinds.hpp"

#include <fmt/format.h>

namespace troupe::console::checks {

namespace {

// Each of these returns the reason for a refusal, or an empty text.

std::string refusal_by_policy(const cluster::state& s, const eligibility& where, const command::cell& at) {
  const auto& name = at.resource.text;
  if (!where.could_run(at.resource, at.node))
    return fmt::format("the configuration does not allow {} on {}. Choose another node with --node.", name,
                       at.node.text);
  if (s.find(cluster::directive_key{command::directive_kind::standby, at.node.text}) != nullptr)
    return fmt::format("{0} is in standby. Run `troupe unstandby {0}`, or choose another node with --node.",
                       at.node.text);
  if (auto ticket = cluster::missing_ticket(s, at.resource); !ticket.empty())
    return fmt::format("ticket {} is not granted, so {} may be active at another site.", ticket, name);
  auto on_fail = config::on_fail(*where.definition(at.resource), config::action::start);
  bool costs_the_node = on_fail == config::consequence::fence || on_fail == config::consequence::standby;
  if (costs_the_node && !cluster::left_alone(s, at.resource, at.node, {}))
    return fmt::format("{0} has start.on-fail = \"{1}\", so a failure would take {2} out of service. Run `troupe "
                       "maintenance on {0}` first.",
                       name, config::name_of(on_fail), at.node.text);
  return {};
}

std::string refusal_by_other_resources(const cluster::state& s, const eligibility& where, const command::cell& at) {
  const auto& name = at.resource.text;
  for (const auto& d : where.missing_dependencies(at.resource, at.node)) {
    bool starts_later =
        std::ranges::count(where.order().successors(at.resource), d.resource, &supervisor::edge::other) > 0;
    if (d.colocated && !starts_later)
      return fmt::format(
          "{0} depends on {1}, which is not {2} on {3}. Start {1} there first, or choose its node with --node.", name,
          d.resource.text, d.promoted ? "promoted" : "running", at.node.text);
  }
  supervisor::situation planner(s);
  for (const auto& [other, own_role, other_role, by] : where.order().apart(at.resource))
    if (!own_role && !other_role && planner.place(other, at.node) != nullptr)
      return fmt::format("{} must not run with {}, which is placed on {}. Choose another node with --node.", name,
                         other.text, at.node.text);
  auto wait = planner.start_waits(at.resource, at.node);
  if (!wait) wait = planner.serial_waits(at);
  return wait ? fmt::format("{}. Run `troupe why {}`.", supervisor::text_of(*wait), name) : "";
}

// Placement keeps ordinary starts within the capacity. A debug start bypasses placement.
std::string refusal_by_capacity(const cluster::state& s, const eligibility& where, const command::cell& at) {
  const auto* node = config::find_node(s.config().value, at.node);
  if (node == nullptr) return {};
  std::map<resource_name, const config::resource*> others;
  for (const auto& [key, assigned] : s.all<cluster::assignment_key>())
    if (std::ranges::count(assigned.value.places, at.node, &command::placement::node) > 0)
      others[key.resource] = where.definition(key.resource);
  cluster::for_each_holder_on(s, at.node, [&](const auto& key, const auto& held) {
    others[key.resource] = cluster::definition_of(s, key.resource, held.definition);
  });
  others.erase(at.resource);
  for (const auto& [kind, needed] : where.definition(at.resource)->uses) {
    std::int64_t left = node->capacity.contains(kind) ? node->capacity.at(kind) : 0;
    for (const auto& [name, other] : others)
      if (other != nullptr && other->uses.contains(kind)) left -= other->uses.at(kind);
    if (needed > 0 && needed > left)
      return fmt::format("{} needs {} {}, and {} has {} free. Choose another node with --node.", at.resource.text,
                         needed, kind, at.node.text, std::max<std::int64_t>(left, 0));
  }
  return {};
}

// The kernel refuses the action if one of these records changes before it is committed [K5].
std::vector<command::relies_on> preconditions(const cluster::state& s, const eligibility& where,
                                              const command::cell& at) {
  using kind = command::relies_on::what;
  std::vector<command::relies_on> out{{kind::standby, {}, 0, at.node}};
  for (const auto& rule : where.order().apart(at.resource)) out.push_back({kind::cell, rule.other, 0, at.node});
  for (const auto& e : where.order().predecessors(at.resource))
    cluster::for_each_holder_of(s, e.other, [&](const auto& key, const auto&) {
      if (e.mandatory && (!e.same_node || key.node == at.node)) out.push_back({kind::cell, e.other, 0, key.node});
    });
  if (!where.definition(at.resource)->uses.empty()) // a second debug start may take the capacity first
    for (const auto& other : s.config().value.resources)
      if (!other.uses.empty() && other.name != at.resource) out.push_back({kind::cell, other.name, 0, at.node});
  out.resize(std::min(out.size(), command::max_ifs));
  for (auto& each : out) each.version = cluster::version_of(s, each);
  return out;
}

} // namespace

result<command::act> debug_start_action(const cluster::state& s, const debug_start& asked) {
  eligibility where(s);
  if (where.definition(asked.resource) == nullptr)
    return failure("there is no resource '" + asked.resource.text + "'. Run `troupe status` to list the names.");
  auto session = cluster::acting_session(s, asked.node);
  if (!session) return failure(asked.node.text + " is not online. Choose another node with --node.");
  command::cell at{asked.resource, 0, asked.node};
  for (auto refusal_by : {refusal_by_policy, refusal_by_other_resources, refusal_by_capacity})
    if (auto why = refusal_by(s, where, at); !why.empty()) return failure(why);
  return command::act{.at = at,
                      .action = config::action::start,
                      .session = *session,
                      .ifs = preconditions(s, where, at),
                      .debug = asked.trace ? command::debug_mode::trace : command::debug_mode::output};
}

} // namespace troupe::console::checks
