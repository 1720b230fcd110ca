// The nodes of a clone's instances and of a bundle's containers: first those that may stay, then the rest, one by one.
#include "actors/scheduler/engine/placer.hpp"

#include <algorithm>

namespace troupe::scheduler {

void placer::lower_everywhere(unit_id u, node_id n) {
  auto& cell = row(u)[n.at()];
  if (cell != not_a_candidate) cell = -score::limit;
  for (auto c : f_.units[u].children) lower_everywhere(c, n);
}

void placer::assign_clone(unit_id u) {
  auto& p = out_.units[u];
  if (p.done || busy_[u.at()]) return;
  auto& r = f_.resources[f_.units[u].what];
  if (r.promotable) add_promotion_scores(u);
  busy_[u.at()] = true;
  for (std::size_t i = 0; i < with_others(u).size(); ++i) assign(with_others_[u.at()][i].primary, {});
  // Otherwise the first instance of a cloned group would draw the target of a member's colocation to its own node.
  if (f_.how.strict_colocations)
    for (auto member : f_.units[f_.units[u].children.front()].children)
      for (auto& c : std::vector{with_others(member)})
        if (f_.units[c.primary].clone != u) assign(c.primary, {});
  begin_wishes();
  for (std::size_t i = 0; i < others_with(u).size(); ++i) {
    auto c = others_with_[u.at()][i];
    if (influences(c, c.primary))
      add_wishes(c.dependent, row(u), c, c.weight / double{score::limit}, {.positive_only = true});
  }
  auto above = f_.units[u].parent;
  auto max = r.clone_max.value_or(static_cast<std::uint32_t>(f_.nodes.size()));
  if (!above.valid()) distribute(u, f_.units[u].children, max, r.clone_node_max); // of a bundle: its containers decided
  if (r.promotable) choose_roles(u);
  p.done = true;
  busy_[u.at()] = false;
}

// A loop of colocations may lead back to a bundle whose containers are being placed. It then begins anew with those
// that have no place yet, and has forgotten how many each host has.
void placer::assign_bundle(unit_id u) {
  auto& p = out_.units[u];
  if (p.done) return;
  busy_[u.at()] = true;
  auto& bundle = f_.resources[f_.units[u].what];
  std::vector<unit_id> containers;
  for (auto& r : f_.replicas)
    if (r.bundle == u) containers.push_back(r.container);
  distribute(u, containers, bundle.clone_max.value_or(1), bundle.clone_node_max);
  unit_id clone;
  for (auto& r : f_.replicas) {
    if (r.bundle != u) continue;
    if (r.ip.valid()) assign(r.ip, {});
    if (!r.connection.valid()) continue;
    auto host = out_.units[r.container].node;
    if (host.valid() && f_.nodes[host].kind != node_kind::cluster) { // both connections to a host begin on one node
      auto via = f_.unit_of[f_.nodes[host].connection];
      with_others_[r.connection.at()].push_back(
          {.dependent = r.connection, .primary = via, .weight = score::limit, .origin = {}});
    }
    assign(r.connection, {});
    if (!r.inner.valid()) continue;
    clone = f_.units[r.inner].parent;
    auto& tired = out_.considered.exhausted;
    for (auto n : ids_of(f_.nodes)) {
      auto& cell = row(r.inner)[n.at()];
      if (n != r.guest)
        cell = -score::limit;
      else if (!contains(tired, std::pair{r.inner, n}))
        cell = score::limit; // it has no other place, whatever happened there
    }
    busy_[clone.at()] = true;
    assign(r.inner, r.guest);
    busy_[clone.at()] = false;
  }
  if (clone.valid()) assign_clone(clone);
  p.done = true;
  busy_[u.at()] = false;
}

void placer::distribute(unit_id parent, std::vector<unit_id> instances, std::uint32_t max, std::uint32_t per_node) {
  auto& counts = instances_on_[parent.at()];
  counts.assign(f_.nodes.size(), 0);
  std::uint32_t available = 0, placed_so_far = 0;
  for (auto n : ids_of(f_.nodes))
    if (row(parent)[n.at()] != not_a_candidate && out_.nodes[n].usable() && row(parent)[n.at()] >= 0) ++available;
  bool all = max < available || f_.how.instances_stay;
  auto share = static_cast<std::int32_t>(std::max(1u, available > 0 ? max / available : 0));
  auto order = turns_of(instances, parent);
  std::stable_sort(order.begin(), order.end(), [](auto& a, auto& b) { return a.before(b); });
  for (std::size_t k = 0; k < order.size(); ++k) instances[k] = order[k].instance;
  turns_[parent.at()] = instances;
  for (auto i : instances) {
    if (placed_so_far >= max) break;
    auto& st = f_.now[i];
    if (out_.units[i].done || st.running_on.empty()) continue;
    auto here = f_.now[i].here;
    if (!here.valid() || st.failed || !usable(parent, here)) continue;
    if (counts[here.at()] >= share) continue;
    if (f_.how.instances_stay ? keep_instance(i, here, max - placed_so_far, per_node, parent)
                              : assign_instance(i, here, all, per_node, parent))
      ++placed_so_far;
  }
  for (auto i : instances) {
    if (out_.units[i].done) continue;
    if (placed_so_far >= max) {
      manage_surplus(i);
      for (auto n : ids_of(f_.nodes)) lower_everywhere(i, n);
      inherit(i, parent, all);
      auto saved = busy_[parent.at()];
      assign(i, {});
      busy_[parent.at()] = saved;
      leave_out(i);
    } else if (assign_instance(i, {}, all, per_node, parent)) {
      ++placed_so_far;
    }
  }
}

// Hands off means off what has its turn, which a surplus instance never has.
void placer::manage_surplus(unit_id u) {
  out_.units[u].managed = f_.now[u].managed;
  for (auto c : f_.units[u].children) manage_surplus(c);
}

// A surplus instance is nowhere, and nobody can be with it, or away from it.
void placer::leave_out(unit_id u) {
  out_.units[u].done = false;
  for (auto c : f_.units[u].children) leave_out(c);
}

void placer::close_full_nodes(unit_id i, std::uint32_t per_node, unit_id parent) {
  for (auto n : ids_of(f_.nodes)) {
    bool full = instances_on_[parent.at()][n.at()] >= static_cast<std::int32_t>(per_node);
    if (f_.now[i].orphan || full || row(parent)[n.at()] < 0 || !out_.nodes[n].usable()) lower_everywhere(i, n);
  }
}

// As long as it would rather be on another node, one instance is set aside for that, and it is asked again: if its own
// node gets one at all, that is the one that is there.
bool placer::keep_instance(unit_id i, node_id here, std::uint32_t left, std::uint32_t per_node, unit_id parent) {
  inherit(i, parent, true);
  if (row(i)[here.at()] < 0) return false;
  auto& counts = instances_on_[parent.at()];
  auto counted = counts;
  std::vector<std::pair<unit_id, score_row>> saved{{i, row(i)}};
  for (auto m : f_.units[i].children) saved.emplace_back(m, row(m));
  node_id chosen;
  for (; left > 0 && chosen != here; --left) {
    close_full_nodes(i, per_node, parent);
    chosen = assign(i, here);
    if (chosen == here) break;
    unassign(i);
    for (auto& [u, scores] : saved) row(u) = scores;
    if (!chosen.valid()) break;
    ++counts[chosen.at()];
  }
  counts = counted;
  if (chosen != here) return false;
  ++counts[here.at()];
  return true;
}

// A kept instance goes to `preferred` or, if another node is better, is taken up again later.
bool placer::assign_instance(unit_id i, node_id preferred, bool all, std::uint32_t per_node, unit_id parent) {
  inherit(i, parent, all);
  if (preferred.valid() && row(i)[preferred.at()] < 0) return false;
  auto& counts = instances_on_[parent.at()];
  close_full_nodes(i, per_node, parent);
  std::vector<std::pair<unit_id, score_row>> saved{{i, row(i)}};
  for (auto m : f_.units[i].children) saved.emplace_back(m, row(m));
  auto chosen = assign(i, preferred);
  // A group may be where its members are. One whose members may be apart is nowhere then; and one that found a better
  // node than its own stays there. Neither counts as an instance that its node has.
  bool by_members = !f_.how.instances_by_node && f_.units[i].kind == resource_kind::group;
  if (by_members && !f_.resources[f_.units[i].what].members_together) return false;
  if (preferred.valid() && chosen.valid() && chosen != preferred) {
    if (!by_members) unassign(i);
    for (auto& [u, scores] : saved)
      if (!by_members || u == i) row(u) = scores;
    return false;
  }
  if (!chosen.valid()) return false;
  ++counts[chosen.at()];
  return true;
}

// How much speaks for a node on which there is an instance, the node itself and then what the clone, or bundle, is
// with: nothing does for one that is gone or shuts down.
std::int32_t placer::wishes_sum(unit_id parent, node_id n) {
  score_row wish(f_.nodes.size(), not_a_candidate);
  begin_wishes();
  bool stays = f_.nodes[n].kind != node_kind::cluster || (f_.state_of[n].online && !f_.state_of[n].shutting_down);
  wish[n.at()] = stays ? f_.nodes[n].base.value() : -score::limit;
  for (auto& c : std::vector{with_others(parent)})
    add_wishes(c.primary, wish, c, c.weight / double{score::limit}, {.binding = true});
  for (auto& c : std::vector{others_with(parent)})
    if (influences(c, c.primary))
      add_wishes(c.dependent, wish, c, c.weight / double{score::limit}, {.positive_only = true, .binding = true});
  return wish[n.at()];
}

// What decides when it is the turn of an instance.
placer::turn placer::turn_of(unit_id instance, unit_id parent) {
  auto here = f_.now[instance].here;
  turn t{.instance = instance, .here = here, .number = f_.units[instance].number};
  t.active_on = here.valid() ? f_.now[instance].running_on.size() : 0;
  t.must_leave = here.valid() && row(instance)[here.at()] < 0;
  t.priority = out_.units[instance].priority;
  if (!here.valid() || t.must_leave) return t;
  t.on_usable = out_.nodes[here].usable();
  t.parent_may = row(parent)[here.at()] != not_a_candidate;
  t.failed = failed_below(instance);
  return t;
}

// One that can stay before one that must leave, then by promotion score, active before inactive, then as far as its
// node, itself and what the clone is with speak for it.
bool placer::turn::before(const turn& other) const {
  if (here.valid() && other.here.valid() && active_on != other.active_on) return active_on < other.active_on;
  if (must_leave != other.must_leave) return !must_leave;
  if (priority != other.priority) return priority > other.priority;
  bool stays = here.valid() && !must_leave, other_stays = other.here.valid() && !other.must_leave;
  if (stays != other_stays) return stays;
  if (!stays) return false;
  if (on_usable != other.on_usable) return on_usable;
  if (parent_may != other.parent_may) return parent_may;
  if (!parent_may) return false;
  if (failed != other.failed) return !failed;
  if (here != other.here && wishes != other.wishes) return wishes > other.wishes;
  if (number != other.number) return number < other.number;
  return instance < other.instance;
}

// Wishes are added up once for each: to compare them is what is done often.
std::vector<placer::turn> placer::turns_of(const std::vector<unit_id>& instances, unit_id parent) {
  std::vector<turn> turns;
  turns.reserve(instances.size());
  for (auto i : instances) turns.push_back(turn_of(i, parent));
  auto wanted = [](auto& t) { return t.parent_may; };
  if (std::count_if(turns.begin(), turns.end(), wanted) > 1)
    for (auto& t : turns)
      if (wanted(t)) t.wishes = wishes_sum(parent, t.here);
  return turns;
}

bool placer::failed_below(unit_id u) const {
  auto& below = f_.units[u].children;
  return f_.now[u].failed || std::any_of(below.begin(), below.end(), [&](auto c) { return failed_below(c); });
}

} // namespace troupe::scheduler
