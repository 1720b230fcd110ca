// Colocation, one way: what goes where something else is, or keeps away from it. The other way: wishes.cpp.
#include "actors/scheduler/engine/placer.hpp"

#include <algorithm>
#include <optional>
#include <utility>

namespace troupe::scheduler {

// The order in which a unit's colocations count: the other's priority, clones before groups before primitives, then its
// name. What it has from its group or clone counts among its own.
namespace {

class by_other {
public:
  by_other(const facts& f, bool primaries)
    : f_(f)
    , primaries_(primaries) {}
  bool operator()(const unit_colocation& a, const unit_colocation& b) const {
    auto x = primaries_ ? a.primary : a.dependent, y = primaries_ ? b.primary : b.dependent;
    auto& rx = f_.resources[f_.units[x].what];
    auto& ry = f_.resources[f_.units[y].what];
    if (rx.priority != ry.priority) return rx.priority > ry.priority;
    if (rx.kind != ry.kind) return rx.kind > ry.kind;
    if (rx.promotable != ry.promotable) return rx.promotable;
    return rx.name < ry.name;
  }

private:
  const facts& f_;
  bool primaries_;
};

bool is_asked_for(const unit_colocation& c, std::optional<bool> musts) {
  return !musts || (c.weight <= -score::limit || c.weight >= score::limit) == *musts;
}

// The part of the primary's instance that the colocation names.
unit_id named_part(const facts& f, unit_id instance, const unit_colocation& c) {
  for (auto member : f.units[instance].children)
    if (f.units[member].what == c.primary_member) return member;
  return instance;
}

bool goes_by_attribute(const facts& f, const unit_colocation& c) {
  return c.node_attribute >= 0 && f.how.strict_colocations;
}

bool restricts_promotion(const facts& f, const unit_colocation& c) {
  return f.how.strict_colocations && c.dependent_role == role::promoted && c.weight >= score::limit;
}

} // namespace

void placer::add_with_others(unit_id u, const unit_colocation& c) {
  auto& list = with_others_[u.at()];
  list.insert(std::lower_bound(list.begin(), list.end(), c, by_other{f_, true}), c);
}

void placer::add_others_with(unit_id u, const unit_colocation& c) {
  auto& list = others_with_[u.at()];
  list.insert(std::lower_bound(list.begin(), list.end(), c, by_other{f_, false}), c);
}

void placer::sort_colocations() {
  for (auto& c : out_.colocations) {
    add_with_others(c.dependent, c);
    add_others_with(c.primary, c);
  }
}

// The first member draws the others after it, so it hears what each of them is said to be with; what is with any of
// them is with the last one.
void placer::speak_up(const std::vector<unit_id>& members) {
  for (auto m : members) {
    for (auto& c : std::vector{with_others(m)})
      if (m != members.front() && c.dependent == m && c.origin.valid()) add_with_others(members.front(), c);
    for (auto& c : std::vector{others_with(m)})
      if (m != members.back() && c.primary == m && c.origin.valid()) add_others_with(members.back(), c);
  }
}

// What a group is with, its members are: the first, and the next ones as long as those before are unmanaged and so stay
// where they are whatever the group is with. What is with a group is with its last member. Asked for before a member is
// looked at, and not when a group gets a colocation: what an instance inherits meanwhile is compared with its own.
void placer::hand_down(unit_id member) {
  auto group = f_.units[member].parent;
  if (!group.valid() || f_.units[group].kind != resource_kind::group) return;
  auto& members = f_.units[group].children;
  if (f_.how.members_speak_up && f_.resources[f_.units[group].what].members_together && !spoken_up_[group.at()]) {
    spoken_up_[group.at()] = true;
    speak_up(members);
  }
  if (auto own = std::exchange(with_others_[group.at()], {}); !own.empty())
    for (auto m : members) {
      for (auto& c : own) add_with_others(m, c);
      if (f_.now[m].managed) break;
    }
  for (auto& c : std::exchange(others_with_[group.at()], {})) add_others_with(members.back(), c);
}

// An instance has its clone's colocations; finite positive ones only if not every node gets an instance.
void placer::inherit(unit_id child, unit_id clone, bool all) {
  auto known = [](const std::vector<unit_colocation>& list, const unit_colocation& c) {
    return std::any_of(list.begin(), list.end(), [&](auto& x) { return same_colocation(x, c); });
  };
  for (auto& c : with_others_[clone.at()])
    if ((all || c.weight < 0 || c.weight == score::limit) && !known(with_others_[child.at()], c))
      add_with_others(child, c);
  for (auto& c : others_with_[clone.at()])
    if (influences(c, child) && (all || c.weight < 0) && !known(others_with_[child.at()], c)) add_others_with(child, c);
}

// Do the dependent's wishes count for `primary`, which is the colocation's own or an instance of it? A connection does
// not draw a container away from where it runs well.
bool placer::influences(const unit_colocation& c, unit_id primary) const {
  auto& st = f_.now[primary];
  if (!c.draws && !st.failed && st.running_on.size() == 1) return false;
  return c.influence || st.running_on.empty();
}

std::int32_t placer::attribute_of(node_id n, std::int32_t attribute) const {
  if (attribute < 0) return n.value;
  auto& list = f_.nodes[n].attributes;
  auto found = std::lower_bound(list.begin(), list.end(), std::pair{attribute, std::int32_t{-1}});
  return found != list.end() && found->first == attribute ? found->second : -1;
}

// The dependent follows the primary, as far as the latter is placed.
void placer::follow(unit_id dependent, unit_id primary, const unit_colocation& c) {
  switch (f_.units[primary].kind) {
  case resource_kind::primitive: follow_primitive(dependent, primary, c); break;
  case resource_kind::group: {
    if (!out_.units[primary].done) return;
    auto& members = f_.units[primary].children;
    if (f_.resources[f_.units[primary].what].members_together)
      follow_primitive(dependent, c.weight >= score::limit ? members.back() : members.front(), c);
    else if (c.weight < score::limit) // with a group that is in several places one cannot be
      for (auto m : members) follow_primitive(dependent, m, c);
    break;
  }
  case resource_kind::clone: follow_clone(dependent, primary, c); break;
  case resource_kind::bundle: {
    if (!out_.units[primary].done) return;
    if (auto at = out_.units[dependent].node; at.valid() && f_.how.full_roles) { // its role is chosen
      for (auto& r : f_.replicas)
        if (r.bundle == primary && out_.units[r.container].node == host_of(at))
          follow_primitive(dependent, r.container, c);
      return;
    }
    std::vector<bool> affected(f_.nodes.size(), false);
    for (auto& r : f_.replicas) {
      if (r.bundle != primary) continue;
      auto n = out_.units[r.container].node;
      if (c.weight < score::limit) {
        if (n.valid()) follow_primitive(dependent, r.container, c);
        continue;
      }
      if (!n.valid() || blocked_below(r.container)) continue;
      if (c.primary_role >= role::unpromoted && (!r.inner.valid() || next_role(r.inner) != c.primary_role)) continue;
      affected[n.at()] = true;
    }
    if (c.weight >= score::limit)
      for (auto n : ids_of(f_.nodes))
        if (!affected[n.at()] && row(dependent)[n.at()] != not_a_candidate) row(dependent)[n.at()] = -score::limit;
    break;
  }
  }
}

// What is in a container has a role, the container has none.
role placer::role_to_follow(unit_id u) const {
  if (f_.how.full_roles)
    for (auto& r : f_.replicas)
      if (r.container == u && r.inner.valid()) return next_role(r.inner);
  return out_.units[u].next;
}

// Who runs on a guest in a bundle's container is with what is on the container's host.
node_id placer::host_of(node_id n) const {
  if (f_.how.full_roles && f_.nodes[n].kind == node_kind::guest)
    for (auto& r : f_.replicas)
      if (r.guest == n && out_.units[r.container].node.valid()) return out_.units[r.container].node;
  return n;
}

// Does it speak of a role that one of them will not have, as far as is known?
bool placer::of_another_role(const unit_colocation& c, unit_id dependent, unit_id primary) const {
  auto other = [&](role wanted, unit_id u) { return wanted != role::unknown && wanted != role_to_follow(u); };
  return other(c.dependent_role, dependent) || other(c.primary_role, primary);
}

void placer::follow_primitive(unit_id dependent, unit_id primary, const unit_colocation& c) {
  if (!out_.units[primary].done) return;
  auto& d = out_.units[dependent];
  if (d.done) {
    if (c.dependent_role >= role::unpromoted && f_.units[dependent].promotable)
      apply_to_priority(dependent, primary, c);
    return;
  }
  auto next = out_.units[primary].next;
  auto same = [&](role wanted, role is) { return wanted != role::unknown && wanted == is; };
  bool by_role = c.weight > 0 || f_.how.full_roles;
  if (by_role && of_another_role(c, dependent, primary)) return;
  if (!by_role && (same(c.dependent_role, d.next) || same(c.primary_role, next))) return;
  apply_to_nodes(dependent, primary, c);
}

// Nodes that do not have the attribute are alike, too.
void placer::apply_to_nodes(unit_id dependent, unit_id primary, const unit_colocation& c) {
  auto there = out_.units[primary].node;
  if (!there.valid() && c.weight < 0) return;
  auto value = there.valid() ? attribute_of(there, c.node_attribute) : -1;
  auto work = row(dependent);
  for (auto n : ids_of(f_.nodes)) {
    auto& cell = work[n.at()];
    if (cell == not_a_candidate) continue;
    if (!there.valid()) {
      cell = add_scores(cell, -c.weight);
    } else if (attribute_of(n, c.node_attribute) == value) {
      if (c.weight < score::limit) cell = add_scores(cell, c.weight);
    } else if (c.weight >= score::limit) {
      cell = add_scores(cell, -c.weight);
    }
  }
  bool must = c.weight <= -score::limit || c.weight >= score::limit;
  if (!must) forbid_nothing(work, row(dependent));
  if (must || any_usable(work)) row(dependent) = work;
}

// A mere wish says where something would rather be, not where it must not be. If it would leave a node with less than 0
// that had no less before, all of these go up by as much: they keep their order, and each of them may be chosen.
void placer::forbid_nothing(score_row& now, const score_row& before) const {
  if (f_.how.wishes_may_forbid) return;
  std::int32_t missing = 0;
  for (std::size_t n = 0; n < now.size(); ++n)
    if (before[n] >= 0) missing = std::max(missing, -now[n]);
  if (missing == 0) return;
  for (std::size_t n = 0; n < now.size(); ++n)
    if (before[n] >= 0) now[n] = add_scores(now[n], missing);
}

void placer::heed_colocations(unit_id u) {
  if (f_.how.musts_before_wishes) {
    for (bool musts : {true, false}) follow_primaries(u, musts), heed_dependents(u, musts);
  } else {
    follow_primaries(u, {});
    heed_dependents(u, {});
  }
}

void placer::follow_primaries(unit_id u, std::optional<bool> musts) {
  for (std::size_t i = 0; i < with_others(u).size(); ++i) {
    auto c = with_others(u)[i];
    if (!is_asked_for(c, musts)) continue;
    bool may_undo = c.dependent_role == role::promoted || (c.weight > -score::limit && c.weight < 0);
    auto saved = may_undo ? row(u) : score_row{};
    if (!gives_way(c)) assign(c.primary, {});
    follow(u, c.primary, c);
    if (may_undo && !any_usable(row(u))) row(u) = saved;
  }
}

// Who must be with it has a word first, or the constraints go by their order: then what others merely dislike may leave
// only nodes where he can never be, and he waits for ever. Where colocations run in a circle, what the primary itself
// would like does not come back to it.
void placer::heed_dependents(unit_id primary, std::optional<bool> musts_only) {
  auto must = [&](const unit_colocation& c) { return f_.how.musts_first && c.weight >= score::limit; };
  begin_wishes();
  merging_[primary.at()] = f_.how.musts_first;
  for (bool musts : {true, false})
    for (std::size_t i = 0; i < others_with(primary).size(); ++i) {
      auto c = others_with(primary)[i];
      if (must(c) != musts || !is_asked_for(c, musts_only) || !influences(c, c.primary) || binds_by_place(c)) continue;
      if (c.primary != primary || !add_run_wishes(c))
        add_wishes(c.dependent, row(primary), c, c.weight / double{score::limit}, {});
    }
  merging_[primary.at()] = false;
  if (f_.how.musts_first) heed_placed_dependents(primary);
}

// A dependent is placed before its primary only where colocations run in a circle. What it must keep to then binds the
// primary, as far as that leaves it a node, and where else it would have liked to be does not matter any more.
bool placer::binds_by_place(const unit_colocation& c) const {
  bool must = c.weight >= score::limit || c.weight <= -score::limit;
  return f_.how.musts_first && must && c.dependent_role == role::unknown && c.primary_role == role::unknown &&
         out_.units[c.dependent].done && location(c.dependent, false).valid();
}

void placer::heed_placed_dependents(unit_id primary) {
  for (auto& c : others_with(primary)) {
    if (!binds_by_place(c)) continue;
    overtaken_.push_back(c);
    auto there = location(c.dependent, false);
    auto saved = row(primary);
    bool apart = c.weight < 0;
    auto value = attribute_of(there, c.node_attribute);
    for (auto n : ids_of(f_.nodes))
      if (auto& cell = row(primary)[n.at()];
          cell != not_a_candidate && (attribute_of(n, c.node_attribute) == value) == apart)
        cell = -score::limit;
    if (any_usable(row(primary)))
      out_.binding_primaries.push_back(c);
    else
      row(primary) = saved;
  }
}

void placer::apply_to_priority(unit_id dependent, unit_id primary, const unit_colocation& c) {
  auto& d = out_.units[dependent];
  auto& p = out_.units[primary];
  if (!p.node.valid() && restricts_promotion(f_, c)) d.priority = -score::limit;
  if (!d.node.valid() || !p.node.valid()) return;
  if (attribute_of(host_of(d.node), c.node_attribute) != attribute_of(host_of(p.node), c.node_attribute)) {
    if (c.weight >= score::limit && c.dependent_role == role::promoted) d.priority = -score::limit;
    return;
  }
  if (c.primary_role != role::unknown && c.primary_role != role_to_follow(primary)) return;
  d.priority = add_scores(d.priority, c.dependent_role == role::unpromoted ? -c.weight : c.weight);
}

// In the order in which they were assigned or, of a promotable clone, ranked for promotion.
const std::vector<unit_id>& placer::in_turn(unit_id clone) const {
  auto& known = turns_[clone.at()];
  return known.empty() ? f_.units[clone].children : known;
}

unit_id placer::instance_on(unit_id clone, node_id n, role in_role) const {
  for (auto i : f_.units[clone].children)
    if (location(i, false) == n && !blocked_below(i) && (in_role == role::unknown || next_role(i) == in_role)) return i;
  return {};
}

unit_id placer::matching_instance(unit_id of, unit_id clone, role in_role) {
  if (auto n = location(of, false); n.valid()) return instance_on(clone, n, in_role);
  out_.units[of].by_count = true; // perhaps
  for (auto n : sorted_nodes(of, {}))
    if (auto i = instance_on(clone, n, in_role); i.valid()) return i;
  return {};
}

// Is an instance in that role where this one is; or where nodes are grouped by an attribute, on one that has its value?
bool placer::is_alike(unit_id dependent, unit_id clone, const unit_colocation& c) {
  if (c.node_attribute < 0 || !(f_.how.full_roles || f_.how.strict_colocations))
    return matching_instance(dependent, clone, c.primary_role).valid();
  auto value = attribute_of(location(dependent, false), c.node_attribute);
  return std::ranges::any_of(f_.units[clone].children, [&](auto i) {
    auto n = location(i, false);
    return n.valid() && next_role(i) == c.primary_role && attribute_of(n, c.node_attribute) == value;
  });
}

// Where an instance has that role, or will have it.
void placer::follow_promotable(unit_id dependent, unit_id clone, const unit_colocation& c) {
  bool must = c.weight >= score::limit;
  if (out_.units[dependent].done) {
    auto& priority = out_.units[dependent].priority;
    if (is_alike(dependent, clone, c))
      priority = add_scores(priority, c.weight);
    else if (must)
      priority = -score::limit;
    return;
  }
  std::vector<std::optional<std::int32_t>> there(f_.nodes.size()); // how much the instance wanted to be there
  auto before = must ? score_row{} : row(dependent);
  for (auto i : f_.units[clone].children) {
    auto n = location(named_part(f_, i, c), false);
    if (!n.valid() || next_role(i) != c.primary_role) continue;
    if (!there[n.at()]) there[n.at()] = row(first_primitive(i))[n.at()];
    if (must && goes_by_attribute(f_, c))
      for (auto m : ids_of(f_.nodes))
        if (attribute_of(m, c.node_attribute) == attribute_of(n, c.node_attribute)) there[m.at()] = 0;
    if (must) continue;
    for (auto m : ids_of(f_.nodes))
      if (auto& cell = row(dependent)[m.at()];
          cell != not_a_candidate && attribute_of(m, c.node_attribute) == attribute_of(n, c.node_attribute))
        cell = add_scores(cell, c.weight);
  }
  if (!must) forbid_nothing(row(dependent), before);
  // Otherwise what waits to be promoted with it could not even start.
  if (!must || (c.dependent_role == role::promoted && c.primary_role == role::promoted)) return;
  for (auto n : ids_of(f_.nodes))
    if (auto& cell = row(dependent)[n.at()]; cell != not_a_candidate)
      cell = there[n.at()] ? add_scores(cell, *there[n.at()]) : -score::limit;
}

unit_id placer::first_primitive(unit_id u) const {
  while (!f_.units[u].children.empty()) u = f_.units[u].children.front();
  return u;
}

// Is there an interleaved clone above the dependent, with as many instances a node as the other?
bool placer::pairs_with(unit_id dependent, unit_id clone) const {
  auto own = f_.units[dependent].clone;
  if (!own.valid()) return false;
  auto& r = f_.resources[f_.units[own].what];
  return r.interleave && r.clone_node_max == f_.resources[f_.units[clone].what].clone_node_max;
}

void placer::follow_clone(unit_id dependent, unit_id clone, const unit_colocation& c) {
  if (!out_.units[clone].done) return;
  bool by_role = f_.resources[f_.units[clone].what].promotable && c.primary_role != role::unknown;
  if (by_role && (!out_.units[dependent].done || c.dependent_role == role::promoted)) {
    follow_promotable(dependent, clone, c);
    return;
  }
  if (out_.units[dependent].done) {
    auto here = location(dependent, false);
    auto is_here = [&](unit_id i) {
      auto n = location(named_part(f_, i, c), false);
      return n.valid() && attribute_of(n, c.node_attribute) == attribute_of(here, c.node_attribute);
    };
    if (here.valid() && restricts_promotion(f_, c) && std::ranges::none_of(f_.units[clone].children, is_here))
      out_.units[dependent].priority = -score::limit;
    return;
  }
  if (!c.primary_member.valid() && !goes_by_attribute(f_, c) && pairs_with(dependent, clone)) {
    auto match = matching_instance(dependent, clone, role::unknown);
    if (match.valid()) {
      follow(dependent, match, c);
    } else if (c.weight >= score::limit) {
      for (auto& cell : row(dependent))
        if (cell != not_a_candidate) cell = -score::limit;
    }
    return;
  }
  if (c.weight >= score::limit) {
    auto place_of = [&](node_id n) { return attribute_of(n, goes_by_attribute(f_, c) ? c.node_attribute : -1); };
    std::vector<std::int32_t> places;
    for (auto i : f_.units[clone].children)
      if (auto n = location(named_part(f_, i, c), false); n.valid() && !blocked_below(i)) places.push_back(place_of(n));
    std::ranges::sort(places);
    for (auto n : ids_of(f_.nodes))
      if (!std::ranges::binary_search(places, place_of(n)) && row(dependent)[n.at()] != not_a_candidate)
        row(dependent)[n.at()] = -score::limit;
    return;
  }
  for (auto i : in_turn(clone)) // a step that leaves no node is taken back, so it matters who comes first
    if (out_.units[i].done) follow(dependent, named_part(f_, i, c), c);
}

} // namespace troupe::scheduler
