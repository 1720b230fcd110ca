// Which instances of a promotable clone are promoted.
//
// A promotion score (set by the agent, per node) draws instances to nodes before they are assigned, and ranks them
// afterwards together with location constraints for the role and colocations by role.
//
// Where promotions failed comes last, as with starts (avoidance.cpp), and is not forbidden: whoever is promoted and
// well is not demoted for a node on which that did not succeed, whatever score its agent asks for.
#include "actors/scheduler/engine/placer.hpp"

#include <algorithm>
#include <bit>

namespace troupe::scheduler {

// Gathered once for all instances: each of them asks about each node.
const std::vector<placer::seen_on_node>& placer::seen_of_instances(unit_id u) const {
  auto& unit = f_.units[u];
  auto [at, fresh] = seen_of_instances_.try_emplace({unit.clone, unit.what});
  auto& by_node = at->second;
  if (!fresh) return by_node;
  by_node.resize(f_.nodes.size());
  auto score = std::ranges::lower_bound(f_.promotion_scores, unit.what, std::less{}, &promotion_score::what);
  for (; score != f_.promotion_scores.end() && score->what == unit.what; ++score)
    by_node[score->where.at()].scores.push_back(&*score);
  if (!unit.clone.valid()) return by_node;
  auto look = [&](unit_id v) {
    if (f_.units[v].what != unit.what) return;
    for (auto n : f_.now[v].running_on) by_node[n.at()].active = true;
    for (auto n : ids_of(f_.nodes)) by_node[n.at()].probed |= f_.knows(v, n);
  };
  for (auto i : f_.units[unit.clone].children) {
    look(i);
    for (auto m : f_.units[i].children) look(m);
  }
  return by_node;
}

// A score counts where this instance is active, where it was probed while no other instance is active there, and
// everywhere if nothing is known of it.
bool placer::promotion_score_applies(unit_id u, node_id n, const seen_on_node& there) const {
  if (f_.how.instances_by_node && out_.units[u].node == n) return true;
  if (contains(f_.now[u].running_on, n) || f_.knows(u, n)) return true;
  if (f_.units[u].exchangeable() && there.probed && !there.active) return true;
  if (!f_.now[u].running_on.empty()) return false;
  auto [known, fresh] = known_somewhere_.try_emplace(u, false);
  if (fresh)
    for (auto m : ids_of(f_.nodes)) known->second |= f_.knows(u, m);
  return !known->second;
}

std::int32_t placer::promotion_score_of(unit_id u, node_id n, bool* is_default) const {
  auto& unit = f_.units[u];
  if (unit.kind != resource_kind::primitive) {
    std::int32_t sum = 0;
    for (auto m : unit.children) sum = add_scores(sum, promotion_score_of(m, n, is_default));
    return sum;
  }
  auto where = n;
  if (f_.resources[unit.what].scores_on_host && f_.nodes[n].container.valid()) {
    auto& at = f_.now[f_.unit_of[f_.nodes[n].container]].running_on;
    if (at.empty()) return 0;
    where = at.front();
  }
  bool unique = f_.units[u].unique;
  const promotion_score* found = nullptr;
  auto& seen = seen_of_instances(u);
  for (auto* p : seen[where.at()].scores) {
    auto reported = f_.now[u].reported_number;
    bool exact = p->number == (reported >= 0 ? reported : unit.number);
    if (exact || (p->number < 0 && !unique))
      if (!found || exact) found = p;
  }
  if (!found) return 0;
  if (!promotion_score_applies(u, n, seen[n.at()])) return 0;
  if (is_default) *is_default = false;
  return found->value;
}

void placer::add_promotion_scores(unit_id clone) {
  if (promotion_added_[clone.at()]) return;
  promotion_added_[clone.at()] = true;
  for (auto i : f_.units[clone].children)
    for (auto n : ids_of(f_.nodes)) {
      auto& cell = row(i)[n.at()];
      if (!usable(i, n)) continue; // it does not bring one back to where it must not be
      auto value = promotion_score_of(i, n, nullptr);
      if (value > 0) {
        cell = add_scores(cell, value);
        // The members of a cloned group follow their first.
        if (f_.units[i].kind == resource_kind::group) {
          auto& first = row(f_.units[i].children.front())[n.at()];
          if (first != not_a_candidate) first = add_scores(first, value);
        }
      }
      out_.units[i].priority = std::max(out_.units[i].priority, value);
    }
}

void placer::set_role(unit_id u, role r) {
  out_.units[u].next = r;
  for (auto m : f_.units[u].children)
    if (out_.units[m].next != role::stopped || r == role::stopped) set_role(m, r);
}

// Its own; of the clone in a bundle's containers also those of the bundle.
std::vector<unit_colocation> placer::with_others_by_role(unit_id clone) const {
  auto all = with_others(clone);
  if (auto above = f_.units[clone].parent; above.valid() && f_.how.full_roles)
    all.insert(all.end(), with_others(above).begin(), with_others(above).end());
  return all;
}
std::vector<unit_colocation> placer::others_with_by_role(unit_id clone) const {
  auto all = others_with(clone);
  if (auto above = f_.units[clone].parent; above.valid() && f_.how.full_roles)
    all.insert(all.end(), others_with(above).begin(), others_with(above).end());
  return all;
}

// An instance's priority for promotion; below 0 it is not promoted.
void placer::judge_instance(unit_id clone, unit_id i) {
  auto& p = out_.units[i];
  auto n = location(i, false);
  auto next = next_role(i);
  if (next == role::unpromoted || next == role::stopped) {
    p.priority = -score::limit;
  } else if (next == role::promoted) {
    p.priority = score::limit; // unmanaged, or it cannot be helped
  } else {
    bool is_default = true;
    auto value = n.valid() ? promotion_score_of(i, n, &is_default) : 0;
    p.priority = is_default ? -1 : value;
  }
  if (!n.valid()) return;
  for (auto& [u, where, weight] : out_.considered.promoted)
    if (where == n && (u == clone || u == f_.units[clone].parent || u == i || below(f_, u, i)))
      p.priority = add_scores(p.priority, weight);
  auto all = with_others(i);
  for (auto& c : with_others_by_role(clone)) // once, whether the instance has inherited it or not
    if (std::none_of(all.begin(), all.end(), [&](auto& own) { return same_colocation(own, c); })) all.push_back(c);
  for (auto& c : all) {
    bool forbids = c.weight < 0 && (f_.how.wishes_may_forbid || c.weight <= -score::limit);
    bool wish = !forbids && c.weight < score::limit; // says which one, not whether
    if (c.dependent_role >= role::unpromoted && !wish) follow(i, c.primary, c);
  }
  for (auto m : f_.units[i].children) // a group's members may be limited on their own
    if (next_role(m) == role::stopped || (f_.now[m].next != role::unknown && f_.now[m].next < role::promoted))
      p.priority = -score::limit;
}

// How good each instance's node is, with the colocations by role on either side.
std::vector<std::int64_t> placer::promotion_index(unit_id clone) {
  score_row sums = row(clone);
  for (auto& cell : sums)
    if (cell == not_a_candidate) cell = 0;
  auto& instances = in_turn(clone);
  for (auto i : instances) {
    auto n = location(i, false);
    if (n.valid() && out_.units[i].priority >= 0) sums[n.at()] = add_scores(sums[n.at()], out_.units[i].priority);
  }
  begin_wishes();
  for (auto& c : with_others_by_role(clone)) {
    if (c.dependent_role != role::promoted) continue;
    bool must = c.weight >= score::limit;
    add_wishes(c.primary, sums, c, c.weight / double{score::limit},
               {.toward_primaries = true, .positive_only = !must, .binding = must});
  }
  for (auto& c : others_with_by_role(clone))
    if (c.primary_role == role::promoted && influences(c, c.primary) && !out_.units[c.dependent].done)
      add_wishes(c.dependent, sums, c, c.weight / double{score::limit}, {.positive_only = true});
  for (auto n : ids_of(f_.nodes)) // what is to be with the clone is drawn to where it would be promoted
    if (row(clone)[n.at()] != not_a_candidate) row(clone)[n.at()] = sums[n.at()];
  std::vector<std::int64_t> index;
  for (auto i : instances) {
    auto n = location(i, false);
    if (!out_.units[i].managed && next_role(i) == role::promoted)
      index.push_back(score::limit);
    else if (!n.valid() || out_.units[i].priority < 0)
      index.push_back(out_.units[i].priority < 0 ? out_.units[i].priority : -1);
    else
      index.push_back(sums[n.at()]);
  }
  return index;
}

// The role that it has now; or that whichever instance has that is where it will be.
role placer::role_so_far(unit_id clone, unit_id i) const {
  auto n = location(i, false);
  if (!f_.how.instances_by_node || !n.valid()) return present_role(f_, i);
  auto most = role::unknown;
  for (auto other : f_.units[clone].children)
    if (f_.now[other].here == n) most = std::max(most, present_role(f_, other));
  return most;
}

std::uint64_t placer::failed_promotes(unit_id i) const {
  auto n = location(i, false);
  if (f_.failed_promotes.empty() || !n.valid()) return 0;
  std::uint64_t sum = 0;
  auto is_of_clone = [&](const failed_in_a_row& f) {
    auto is_it = [&](unit_id u) { return f_.units[u].what == f.what; };
    return is_it(i) || std::ranges::any_of(f_.units[i].children, is_it); // a group is its members
  };
  for (auto& f : f_.failed_promotes)
    if (is_of_clone(f) && f.where == n) sum += f.count;
  // Otherwise an instance that cannot start would keep a failed promotion elsewhere from being retried.
  if (std::ranges::any_of(f_.failed_promotes, is_of_clone))
    for (auto& f : f_.failed_starts)
      if (is_of_clone(f) && f.where == n) sum += f.count;
  return sum;
}

void placer::choose_roles(unit_id clone) {
  auto& r = f_.resources[f_.units[clone].what];
  auto instances = in_turn(clone); // equally good ones keep that order
  for (auto i : instances) judge_instance(clone, i);
  auto index = promotion_index(clone);
  auto decides = turns_of(instances, clone);
  std::vector<std::uint64_t> failed;
  std::vector<role> so_far;
  for (auto i : instances) {
    failed.push_back(std::bit_width(failed_promotes(i)));
    so_far.push_back(role_so_far(clone, i));
  }
  std::vector<std::size_t> order(instances.size());
  for (std::size_t k = 0; k < order.size(); ++k) order[k] = k;
  std::stable_sort(order.begin(), order.end(), [&](std::size_t a, std::size_t b) {
    if (failed[a] != failed[b]) return failed[a] < failed[b];
    if (index[a] != index[b]) return index[a] > index[b];
    if (so_far[a] != so_far[b]) return so_far[a] > so_far[b];
    return decides[a].before(decides[b]);
  });
  for (std::size_t k = 0; k < order.size(); ++k) out_.units[instances[k]].rank = index[k];
  auto& turns = turns_[clone.at()];
  turns.clear();
  for (auto k : order) turns.push_back(instances[k]);
  std::uint32_t promoted = 0;
  std::vector<std::uint32_t> on_node(f_.nodes.size(), 0);
  auto eligible = [&](std::size_t k) {
    auto i = instances[k];
    auto n = location(i, false);
    if (!n.valid() || promoted >= r.promoted_max) return false;
    if (auto host = f_.nodes[n].container; host.valid() && !location(f_.unit_of[host], false).valid()) return false;
    if (f_.how.frozen && present_role(f_, i) != role::promoted) return false;
    for (auto m : f_.units[i].children)
      if (!out_.units[m].node.valid()) return false;
    if (!out_.units[i].managed && present_role(f_, i) == role::promoted) return true;
    bool managed = out_.units[i].managed;
    if (!managed) return false;
    return out_.units[i].priority >= 0 && index[k] >= 0 && out_.nodes[n].usable() && row(clone)[n.at()] >= 0 &&
           on_node[n.at()] < r.promoted_node_max;
  };
  for (auto k : order) {
    auto i = instances[k];
    if (next_role(i) == role::stopped && !location(i, false).valid()) continue;
    if (eligible(k)) {
      ++on_node[location(i, false).at()];
      ++promoted;
      set_role(i, role::promoted);
    } else if (out_.units[i].managed || next_role(i) == role::unknown) {
      if (next_role(i) != role::stopped) set_role(i, role::unpromoted);
    }
  }
}

// Without quorum what runs in a role is not promoted any further. That says nothing of which instances are the ones to
// be promoted: whatever else is chosen by that has been chosen before.
void placer::demote_without_quorum() {
  if (!f_.how.no_new_roles) return;
  for (auto u : ids_of(f_.units))
    if (f_.units[u].kind == resource_kind::primitive && out_.units[u].managed && f_.now[u].now >= role::unpromoted)
      out_.units[u].next = std::min(out_.units[u].next, role::unpromoted);
}

} // namespace troupe::scheduler
