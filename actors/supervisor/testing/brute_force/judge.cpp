#include "actors/supervisor/testing/brute_force/judge.hpp"

#include "actors/supervisor/testing/brute_force/protection.hpp"
#include "actors/supervisor/testing/brute_force/search.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

namespace troupe::supervisor::brute_force {

std::string_view name_of(defect_kind kind) {
  static constexpr std::string_view names[] = {"broken rule", "outage",  "wrong priority",   "missing instance",
                                               "harm",        "endless", "disruptive retry", "error"};
  return names[static_cast<std::size_t>(kind)];
}

class placement_judge {
public:
  placement_judge(const config::cluster& c, const std::vector<event>& in_effect, const observation& seen)
    : c_(c)
    , in_effect_(in_effect)
    , seen_(seen)
    , lenient_(c, in_effect, seen.before, reading::lenient)
    , strict_(c, in_effect, seen.before, reading::strict)
    , held_back_(held_back())
    , unyielding_(unyielding())
    , serving_(serving())
    , pinned_(pinned()) {
    for (std::size_t r = 0; r < serving_.size(); ++r) // it waits for its node in maintenance
      if (auto& own = strict_.resources[r]; own.max == 1 && (seen.assigned[r].active & own.frozen) != 0)
        own.allowed = 0;
  }

  std::optional<defect> verdict() const {
    if (const auto rule = broken_rule()) return defect{defect_kind::broken_rule, *rule};
    if (!held_back_.empty()) return std::nullopt; // the placement cannot be carried out
    for (const auto kind : {defect_kind::outage, defect_kind::wrong_priority, defect_kind::missing_instance})
      for (std::size_t r = 0; r < serving_.size(); ++r)
        if (const auto better = improve(r, kind))
          return defect{kind, fmt::format("{} gains from {}", c_.resources[r].name.text, text_of(c_, *better))};
    return harm();
  }

private:
  // Failures and promotion scores have their own reasons to move resources.
  std::optional<defect> harm() const {
    if (seen_.has_had_faults) return std::nullopt;
    for (std::size_t r = 0; r < serving_.size(); ++r)
      if (!serving_[r].includes(seen_.before[r]))
        if (const auto better = without_disturbance(c_, in_effect_, strict_, r, seen_.before, serving_))
          return defect{defect_kind::harm,
                        fmt::format("{} stays in {}", c_.resources[r].name.text, text_of(c_, *better))};
    return std::nullopt;
  }

  // The resources that should stop or be demoted, and must wait for an instance in maintenance that is ordered after
  // them. They stay as they are.
  std::set<std::size_t> held_back() {
    const auto& running = seen_.running;
    std::set<std::size_t> needed;
    const auto holds = [&](std::size_t r) {
      return needed.contains(r) || (running[r].active & lenient_.resources[r].frozen) != 0;
    };
    const auto follow = [&](const std::vector<std::size_t>& then, const std::vector<std::size_t>& first) {
      if (std::ranges::any_of(then, holds)) needed.insert(first.begin(), first.end());
    };
    for (std::size_t round = 0; round < running.size(); ++round) {
      for (const auto& g : c_.groups)
        for (std::size_t i = 1; i < g.members.size() && !g.numbered; ++i)
          follow(members_of(c_, g.members[i].text), members_of(c_, g.members[i - 1].text));
      for (const auto& o : c_.orders) {
        if (o.kind != config::order_kind::mandatory || !o.symmetrical) continue;
        follow(members_of(c_, o.then), members_of(c_, o.first));
        for (const auto& other : o.or_first) follow(members_of(c_, o.then), members_of(c_, other));
      }
    }
    if (std::ranges::all_of(needed, [&](std::size_t r) { return seen_.assigned[r].includes(running[r]); })) return {};
    for (const auto r : needed) {
      lenient_.resources[r].frozen |= running[r].active;
      lenient_.resources[r].kept = running[r].on(lenient_.resources[r].frozen);
    }
    return needed;
  }

  node_set offenders(const relation& rule, const layout& others) const {
    if (!rule.only_to_start) return lenient_.offenders(rule, seen_.running, others);
    return lenient_.offenders(rule, seen_.running, seen_.since) & ~rule.dependent.nodes_in(seen_.before);
  }

  std::optional<std::string> broken_rule() const {
    const auto& running = seen_.running;
    for (std::size_t r = 0; r < running.size(); ++r)
      if (!lenient_.resources[r].permit(running[r])) return "allowed nodes or counts of " + c_.resources[r].name.text;
    auto expected = running; // a colocated resource may run while its `with` retries a start
    for (const auto r : lenient_.delayed()) expected[r] = seen_.assigned[r];
    for (const auto& rule : lenient_.relations)
      if (std::ranges::none_of(rule.others, [&](term t) { return held_back_.contains(t.resource); }) &&
          offenders(rule, running) & (rule.kind == relation_kind::with ? offenders(rule, expected) : ~0U))
        return rule.text;
    for (const auto& rule : lenient_.limits)
      if (lenient_.exceeds(rule, running)) return rule.text;
    return std::nullopt;
  }

  // The running instances, except those that lack a dependency: a virtual IP beside a dead proxy serves nobody.
  layout serving() const {
    auto left = seen_.running;
    for (layout previous; std::exchange(previous, left) != left;)
      for (const auto& rule : lenient_.relations) {
        if (rule.kind == relation_kind::apart || rule.only_to_start) continue;
        const auto lacking = lenient_.offenders(rule, left, left);
        left[rule.dependent.resource].promoted &= ~lacking;
        if (rule.dependent.role != config::role::promoted) left[rule.dependent.resource].active &= ~lacking;
      }
    return left;
  }

  bool has_influence(const config::colocation& k) const {
    const auto is_critical = [&](std::size_t r) { return c_.resources[r].critical; };
    return k.influence.value_or(std::ranges::all_of(members_of(c_, k.what), is_critical));
  }

  // The resources that never move or stop for another one.
  std::set<std::size_t> unyielding() const {
    std::set<std::size_t> found;
    for (const auto& k : c_.colocations)
      if (!has_influence(k))
        for (const auto r : members_of(c_, k.with)) found.insert(r);
    for (const auto& g : c_.groups) {
      const auto members = members_of(c_, g.name.text);
      for (auto member = members.begin(); member != members.end() && !g.numbered; ++member)
        if (!c_.resources[*member].critical) found.insert(members.begin(), member);
    }
    return found;
  }

  // The resources whose scores count for this one: its group, and along colocations. Without influence, the scores of
  // `resource` do not count for `with`.
  std::set<std::size_t> sharing_scores_with(std::size_t resource) const {
    std::set<std::size_t> found{resource};
    const auto extend = [&](const std::string& from, const std::string& to) {
      if (std::ranges::none_of(members_of(c_, from), [&](std::size_t r) { return found.contains(r); })) return;
      for (const auto r : members_of(c_, to)) found.insert(r);
    };
    for (std::size_t known = 0; std::exchange(known, found.size()) != found.size();) {
      for (const auto& g : c_.groups) extend(g.name.text, g.name.text);
      for (const auto& k : c_.colocations) {
        extend(k.what, k.with);
        if (has_influence(k)) extend(k.with, k.what);
      }
    }
    return found;
  }

  // The nodes that the scores of the resource may prefer to another allowed node.
  node_set preferred_nodes(std::size_t resource) const {
    const auto sharing = sharing_scores_with(resource);
    const auto counts = [&](const std::string& name) { return sharing.contains(members_of(c_, name).front()); };
    for (const auto& k : c_.colocations)
      if (counts(k.what) && counts(k.with) && !k.weight.must() && !k.weight.must_not()) return all_nodes(c_);
    node_set nodes = 0;
    for (const auto& l : c_.locations)
      for (std::size_t n = 0; n < c_.nodes.size(); ++n)
        if (counts(l.what) && !l.weight.must_not() && (c_.nodes[n].name == l.node) == (l.weight > score{}))
          nodes |= only(n);
    return nodes;
  }

  // The instances that a better placement must keep. One that has just moved for another reason had a free choice,
  // unless the failure of a start became known only afterwards, or its scores prefer the node.
  layout pinned() const {
    layout pins(serving_.size());
    for (const auto r : unyielding_)
      pins[r] =
          lenient_.failing.empty() ? (serving_[r] & seen_.before[r]) | serving_[r].on(preferred_nodes(r)) : serving_[r];
    for (const auto& e : in_effect_)
      if (e.kind == event_kind::move)
        for (const auto r : members_of(c_, e.subject)) pins[r] = pins[r] | serving_[r].on(e.nodes);
    return pins;
  }

  std::pair<std::int32_t, bool> rank(std::size_t r) const { return {c_.resources[r].priority, !is_optional(c_, r)}; }

  bool is_down(std::size_t r) const {
    if (!c_.resources[r].numbered) return serving_[r].active == 0;
    return std::ranges::none_of(members_of(c_, group_of(c_, r)->name.text), [&](auto i) { return serving_[i].active; });
  }

  bool is_no_less(std::size_t r, instances where) const {
    return size_of(where.active) >= size_of(serving_[r].active) &&
           size_of(where.promoted) >= size_of(serving_[r].promoted);
  }

  // A placement that is better for the resource, and proves a defect of that kind.
  std::optional<layout> improve(std::size_t gaining, defect_kind kind) const {
    const auto now = serving_[gaining];
    if (kind == defect_kind::missing_instance) {
      const auto grows = [&](std::size_t r, instances where) {
        return where.includes(serving_[r]) && (r != gaining || where != now);
      };
      return find_layout(strict_, grows, gaining, serving_);
    }
    const bool down = is_down(gaining);
    if (!down && (now.promoted != 0 || !c_.resources[gaining].promotable)) return std::nullopt;
    std::vector<bool> yields;
    for (std::size_t r = 0; r < serving_.size(); ++r)
      yields.push_back(kind == defect_kind::wrong_priority && rank(r) < rank(gaining) && !unyielding_.contains(r));
    auto pins = pinned_;
    for (const auto r : spared_for(c_, lenient_, gaining, unyielding_))
      pins[r] = pins[r] | (lenient_.failing.empty() ? serving_[r] & seen_.before[r] : serving_[r]);
    const auto comes_up = [&](std::size_t r, instances where) {
      if (r == gaining && (down ? where.active : where.promoted) == 0) return false;
      return where.includes(pins[r]) && (yields[r] || is_no_less(r, where));
    };
    return find_layout(strict_, comes_up, gaining, serving_);
  }

  const config::cluster& c_;
  const std::vector<event>& in_effect_;
  const observation& seen_;
  rules lenient_, strict_;
  std::set<std::size_t> held_back_, unyielding_;
  layout serving_, pinned_;
};

std::optional<defect> judge(const config::cluster& c, const std::vector<event>& in_effect, const observation& seen) {
  return placement_judge(c, in_effect, seen).verdict();
}

} // namespace troupe::supervisor::brute_force
