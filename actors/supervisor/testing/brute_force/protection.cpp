#include "actors/supervisor/testing/brute_force/protection.hpp"

#include "actors/supervisor/testing/brute_force/search.hpp"

#include <algorithm>
#include <utility>

namespace troupe::supervisor::brute_force {

namespace protection_rules {

using resources = std::set<std::size_t>;

bool names_any(const config::cluster& c, const std::string& name, const resources& these) {
  return std::ranges::any_of(members_of(c, name), [&](std::size_t r) { return these.contains(r); });
}

bool is_finite(score s) {
  return !s.must() && !s.must_not();
}

bool is_sticky(const config::cluster& c, std::size_t r) {
  return c.resources[r].stickiness.value_or(c.stickiness).must();
}

// Calls `step(found, rule, other)` for all relations, until the set no longer grows.
template <class Step>
resources closure(const rules& all, resources found, Step step) {
  for (std::size_t known = 0; std::exchange(known, found.size()) != found.size();)
    for (const auto& rule : all.relations)
      for (const auto other : rule.others) step(found, rule, other);
  return found;
}

bool binds_nodes(const relation& rule) {
  return rule.kind == relation_kind::with || rule.kind == relation_kind::after_on_node;
}

// All that might have to move with the resource.
resources loosely_tied(const rules& all, std::size_t resource) {
  return closure(all, {resource}, [](resources& found, const relation& rule, term other) {
    if (binds_nodes(rule) && (found.contains(rule.dependent.resource) || found.contains(other.resource)))
      found.insert({rule.dependent.resource, other.resource});
  });
}

bool has_preferences(const config::cluster& c, const std::vector<event>& in_effect, const resources& these) {
  const auto is_loose = [&](std::size_t r) { return c.resources[r].stickiness.value_or(c.stickiness) == score{}; };
  const auto by_location = [&](const auto& l) { return !l.weight.must_not() && names_any(c, l.what, these); };
  const auto by_colocation = [&](const auto& k) {
    return is_finite(k.weight) && (names_any(c, k.what, these) || names_any(c, k.with, these));
  };
  const auto by_request = [&](const event& e) { return e.kind == event_kind::move && names_any(c, e.subject, these); };
  return std::ranges::any_of(these, is_loose) || std::ranges::any_of(c.locations, by_location) ||
         std::ranges::any_of(c.colocations, by_colocation) || std::ranges::any_of(in_effect, by_request);
}

bool must_avoid(const rules& all, const resources& these, const resources& those) {
  return std::ranges::any_of(all.relations, [&](const relation& rule) {
    return rule.kind == relation_kind::apart && these.contains(rule.dependent.resource) &&
           std::ranges::any_of(rule.others, [&](term t) { return those.contains(t.resource); });
  });
}

// The highest among the resource and those that its stop would restart.
std::int32_t protected_priority(const config::cluster& c, std::size_t resource, const layout& kept) {
  auto highest = c.resources[resource].priority;
  for (const auto& o : c.orders)
    if (const auto then = members_of(c, o.then).front();
        o.kind == config::order_kind::mandatory && o.symmetrical && o.or_first.empty() &&
        o.first_action == config::action::start && o.then_action == config::action::start &&
        members_of(c, o.first) == std::vector{resource} && !clone_of(c, resource) && kept[then].active != 0)
      highest = std::max(highest, c.resources[then].priority);
  return highest;
}

} // namespace protection_rules

bool is_optional(const config::cluster& c, std::size_t resource) {
  return !c.resources[resource].critical || std::ranges::any_of(c.colocations, [&](const config::colocation& k) {
    return k.weight.must() && k.influence == false && std::ranges::count(members_of(c, k.what), resource) > 0;
  });
}

std::set<std::size_t> spared_for(const config::cluster& c, const rules& lenient, std::size_t gaining,
                                 const std::set<std::size_t>& unyielding) {
  using namespace protection_rules;
  const auto together = closure(lenient, {gaining}, [&](resources& found, const relation& rule, term other) {
    const auto& own = lenient.resources[other.resource];
    if (!binds_nodes(rule) || (other.role == config::role::promoted ? own.max_promoted : own.max) != 1) return;
    if (found.contains(rule.dependent.resource) && !unyielding.contains(other.resource)) found.insert(other.resource);
    if (found.contains(other.resource)) found.insert(rule.dependent.resource);
  });
  resources outranking, spared;
  for (std::size_t r = 0; r < c.resources.size(); ++r) {
    const auto lead = c.resources[r].priority - c.resources[gaining].priority;
    const auto by_location = [&](const auto& l) { return l.weight.must() && names_any(c, l.what, {r}); };
    const auto by_colocation = [&](const auto& k) {
      return is_finite(k.weight) && k.weight > score{} && (names_any(c, k.what, {r}) || names_any(c, k.with, {r}));
    };
    if (together.contains(r)) continue;
    if (lead > 0 || is_optional(c, gaining) || (lead == 0 && is_sticky(c, r))) outranking.insert(r);
    if (lead == 0 && (is_sticky(c, r) || std::ranges::any_of(c.locations, by_location) ||
                      std::ranges::any_of(c.colocations, by_colocation)))
      spared.insert(r);
  }
  spared.merge(closure(lenient, outranking, [&](resources& found, const relation& rule, term other) {
    const bool is_order = rule.kind == relation_kind::after || rule.kind == relation_kind::after_on_node;
    if (is_order && found.contains(rule.dependent.resource) && !together.contains(other.resource))
      found.insert(other.resource);
  }));
  for (const auto& rule : lenient.relations) // their stops wait for an instance in maintenance
    if (lenient.resources[rule.dependent.resource].frozen != 0)
      spared.merge(closure(lenient, {rule.dependent.resource}, [](resources& found, const relation& each, term other) {
        const bool is_order = each.kind == relation_kind::after || each.kind == relation_kind::after_on_node;
        if (is_order && found.contains(each.dependent.resource)) found.insert(other.resource);
      }));
  return spared;
}

std::optional<layout> without_disturbance(const config::cluster& c, const std::vector<event>& in_effect,
                                          const rules& strict, std::size_t disturbed, const layout& before,
                                          const layout& now) {
  using namespace protection_rules;
  const auto together = loosely_tied(strict, disturbed);
  if (has_preferences(c, in_effect, together)) return std::nullopt;
  layout kept;
  for (std::size_t r = 0; r < now.size(); ++r) kept.push_back(before[r] & now[r]);
  const auto priority = protected_priority(c, disturbed, kept);
  std::vector<bool> may_disturb, keeps_nodes;
  for (std::size_t r = 0; r < now.size(); ++r) {
    const auto own = loosely_tied(strict, r);
    const bool overrides = !is_sticky(c, disturbed) || must_avoid(strict, together, own);
    const auto lead = c.resources[r].priority - priority;
    const bool is_moved = std::ranges::any_of(
        in_effect, [&](const event& e) { return e.kind == event_kind::move && names_any(c, e.subject, own); });
    const bool outranks = lead > 0 || (lead == 0 && (overrides || priority > c.resources[disturbed].priority));
    may_disturb.push_back(together.contains(r) || is_moved || (!is_optional(c, r) && outranks));
    keeps_nodes.push_back(may_disturb.back() && has_preferences(c, in_effect, own));
  }
  const auto is_as_good = [&](std::size_t r, instances where) {
    if (!where.includes(r == disturbed ? before[r] : keeps_nodes[r] ? now[r] : kept[r])) return false;
    return !may_disturb[r] ||
           (size_of(where.active) >= size_of(now[r].active) && size_of(where.promoted) >= size_of(now[r].promoted));
  };
  return find_layout(strict, is_as_good, disturbed, before);
}

} // namespace troupe::supervisor::brute_force
