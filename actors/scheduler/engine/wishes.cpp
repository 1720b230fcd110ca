// Colocation, the other way: how much something is drawn to where what is colocated with it would like to be.
#include "actors/scheduler/engine/placer.hpp"

#include <algorithm>
#include <cmath>

namespace troupe::scheduler {

namespace {

// Wishes count once for each way on which they come, and a web of colocations has more ways than any time is enough
// for: thirty services that would rather be apart, a billion. So many steps are taken for one unit beside
// manner::wish_steps, more than any chain or tree needs; what lies beyond them does not count.
constexpr std::size_t steps_for_each_unit = 4;

// What a cell is while wishes are added, of a node that is wanted and from which a wish would take more than it is
// wanted. It stays so, whoever else wishes what, and counts 1 in the end: wanted still, but no more than that.
constexpr std::int32_t barely_wanted = not_a_candidate + 1; // no score is that low

void add_wish(std::int32_t& cell, std::int32_t wish, double factor, bool positive_only) {
  if (cell == barely_wanted) return;
  double exact = factor * wish;
  std::int32_t delta = std::abs(exact) >= score::limit ? (exact > 0 ? score::limit : -score::limit)
                                                       : static_cast<std::int32_t>(std::round(exact));
  if (delta == 0 && wish != 0) delta = factor > 0 ? 1 : factor < 0 ? -1 : 0;
  auto sum = add_scores(delta, cell);
  if (positive_only && sum < 0 && cell >= 0) {
    if (cell > 0) cell = barely_wanted;
    return;
  }
  cell = sum;
}

} // namespace

// What locations say of a group, which its first member alone has in its scores.
const score_row& placer::said_of_group(unit_id group) {
  said_of_group_.resize(f_.units.size());
  auto& known = said_of_group_[group.at()];
  if (!known.empty()) return known;
  known.assign(f_.nodes.size(), 0);
  for (auto& r : out_.considered.reasons)
    if (r.what == group) known[r.where.at()] = add_scores(known[r.where.at()], r.value);
  return known;
}

// How much a unit would like to be on each node, or on the best of those that share its value of the attribute. If it
// is said of a later member of a group that it is with something, that something hears where the group may be.
score_row placer::wishes_of(unit_id u, const unit_colocation& why) {
  ++out_.wishes_read;
  auto attribute = why.node_attribute;
  auto group = f_.units[u].parent;
  bool later_member = f_.how.members_speak_up && u == why.dependent && why.origin.valid() && group.valid() &&
                      f_.units[group].kind == resource_kind::group && f_.units[group].children.front() != u;
  score_row own = row(u);
  const auto* of_group = later_member ? said_of_group(group).data() : nullptr;
  auto node = out_.nodes.begin();
  for (std::size_t n = 0; auto& cell : own) {
    if (cell == not_a_candidate || !node->usable())
      cell = -score::limit;
    else
      cell = of_group ? add_scores(cell, of_group[n]) : std::max(cell, -score::limit);
    ++node, ++n;
  }
  for (auto& r : f_.replicas) // who is with what is in a container is so on the container's host
    if (f_.how.full_roles && r.guest.valid()) own[r.guest.at()] = own[host_of(r.guest).at()];
  if (attribute < 0) return own;
  auto best = own;
  for (auto n : ids_of(f_.nodes))
    for (auto other : ids_of(f_.nodes))
      if (attribute_of(other, attribute) == attribute_of(n, attribute))
        best[n.at()] = std::max(best[n.at()], own[other.at()]);
  return best;
}

// To keep away from what keeps away from a node is no reason to go there; unless the other one has no node but that on
// which the primary is, and this does not cling to it.
bool placer::needs_room(const unit_colocation& c, std::int32_t wish) const {
  if (!f_.how.makes_room || f_.resources[f_.units[c.primary].what].stickiness.value_or(0) >= -wish) return false;
  auto& nodes = row(c.dependent);
  return influences(c, c.primary) && std::ranges::count_if(nodes, [](auto cell) { return cell >= 0; }) == 1;
}

void placer::begin_wishes() {
  wish_steps_ = f_.how.wish_steps + steps_for_each_unit * f_.units.size();
}

// Adds to `target` what `from` would like, and all that is colocated toward it, once for each way there. The first step
// is attenuated by `factor`, each further one by its own weight alone: of what is before it on the way only the sign is
// passed on. Where wishes forbid nothing, all of it is: who is behind a mere wish has no more say than that.
// A step that leaves no node is taken back, if the first one is not binding.
void placer::add_wishes(unit_id from, score_row& target, const unit_colocation& why, double factor, wish_rules rules) {
  if (wish_steps_ == 0) return;
  --wish_steps_;
  if (f_.units[from].kind == resource_kind::group) {
    if (merging_[from.at()]) return;
    merging_[from.at()] = true;
    auto& members = f_.units[from].children; // from the end from which the chain leads through all of them
    add_wishes(rules.toward_primaries ? members.back() : members.front(), target, why, factor, rules);
    merging_[from.at()] = false;
    return;
  }
  if (merging_[from.at()]) return;
  merging_[from.at()] = true;
  auto work = target;
  auto wishes = wishes_of(from, why);
  for (auto cell = work.begin(); auto wish : wishes) {
    if (wish != 0 && *cell != not_a_candidate && (factor >= 0 || wish > 0 || needs_room(why, wish)))
      add_wish(*cell, wish, factor, rules.positive_only);
    ++cell;
  }
  if (!rules.positive_only && std::abs(factor) < 1) forbid_nothing(work, target);
  if (any_usable(work)) {
    hand_down(from);
    auto further = rules;
    further.binding = false;
    auto passed_on = !f_.how.wishes_may_forbid ? factor : factor < 0 ? -1.0 : 1.0;
    auto list = rules.toward_primaries ? with_others(from) : others_with(from);
    for (auto& c : list) {
      if (!rules.toward_primaries && !influences(c, c.primary)) continue;
      add_wishes(rules.toward_primaries ? c.primary : c.dependent, work, c, passed_on * c.weight / score::limit,
                 further);
    }
  } else if (!rules.binding || !f_.how.wishes_may_forbid) {
    merging_[from.at()] = false;
    return;
  }
  for (auto& cell : work)
    if (cell == barely_wanted) cell = 1;
  target = std::move(work);
  merging_[from.at()] = false;
}

} // namespace troupe::scheduler
