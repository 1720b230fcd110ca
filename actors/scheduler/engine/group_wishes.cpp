// A shortcut of add_wishes() for long groups, with the same result.
//
// Each member hears the wishes of all later members, so walking through them takes quadratic time. The sum of scores is
// associative while each is positive, zero or -infinity. Such wishes are therefore summed once, from the end of the
// group, and each member takes the sum that begins after it. Every other case is left to the walk.
#include "actors/scheduler/engine/placer.hpp"

#include <algorithm>

namespace troupe::scheduler {

// The colocation that a group implies between a member and an earlier one.
bool placer::is_group_link(const unit_colocation& c) const {
  const auto& dependent = f_.units[c.dependent];
  return !c.origin.valid() && c.weight == score::limit && c.node_attribute < 0 && c.primary.at() < c.dependent.at() &&
         dependent.kind == resource_kind::primitive && dependent.parent.valid() &&
         dependent.parent == f_.units[c.primary].parent && f_.units[dependent.parent].kind == resource_kind::group;
}

placer::member_run placer::run_from(unit_colocation link) {
  member_run found;
  found.links.push_back(link);
  for (;;) {
    const auto& next = others_with(link.dependent);
    if (next.size() != 1 || next.front().primary != link.dependent || !is_group_link(next.front()) ||
        !influences(next.front(), link.dependent))
      break;
    auto wishes = wishes_of(link.dependent, link);
    if (std::ranges::any_of(wishes, [](auto wish) { return wish < 0 && wish > -score::limit; })) break;
    found.sums.push_back(std::move(wishes));
    link = next.front();
    found.links.push_back(link);
  }
  for (auto i = found.sums.size(); i > 1; --i)
    for (std::size_t n = 0; n < f_.nodes.size(); ++n)
      found.sums[i - 2][n] = add_scores(found.sums[i - 2][n], found.sums[i - 1][n]);
  return found;
}

bool placer::add_run_wishes(const unit_colocation& link) {
  // With capacities or bundles, placing one member changes the wishes of others.
  if (has_capacity_limits_ || !f_.replicas.empty() || !is_group_link(link)) return false;
  const auto group = f_.units[link.primary].parent;
  if (f_.units[group].children.size() < f_.how.long_group) return false;
  if (!with_others(group).empty() || !others_with(group).empty()) return false; // not handed down yet

  // The sums hold if only the previous member was placed since their last use, and it brought no remote node online.
  if (run_.valid_at != begun_ || run_.next >= run_.sums.size() || run_.links[run_.next].dependent != link.dependent)
    run_ = run_from(link);
  const auto first = run_.next++;
  run_.valid_at = f_.resources[f_.units[link.primary].what].connects.valid() ? 0 : begun_ + 1;
  const auto length = run_.sums.size() - first;
  if (length == 0 || length > wish_steps_) return false;

  auto work = row(link.primary);
  bool keeps_a_node = false; // after each single step, so that the walk would take none back
  for (auto n : ids_of(f_.nodes)) {
    auto& cell = work[n.at()];
    const auto sum = run_.sums[first][n.at()];
    if (cell == not_a_candidate) continue;
    if (cell < 0 && cell > -score::limit && sum == score::limit) return false; // the order of the additions matters
    keeps_a_node = keeps_a_node || (cell >= 0 && sum >= 0 && out_.nodes[n].usable());
    if (sum != 0) cell = add_scores(cell, sum);
  }
  if (!keeps_a_node) return false;

  wish_steps_ -= length;
  const auto last = run_.links.back();
  const bool may_lead_back = !others_with(last.dependent).empty();
  auto mark_run = [&](bool merging) {
    for (auto i = first; may_lead_back && i < run_.sums.size(); ++i) merging_[run_.links[i].dependent.at()] = merging;
  };
  mark_run(true);
  add_wishes(last.dependent, work, last, 1.0, {});
  mark_run(false);
  row(link.primary) = std::move(work);
  return true;
}

} // namespace troupe::scheduler
