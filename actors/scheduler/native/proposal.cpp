#include "actors/scheduler/native/proposal.hpp"

#include "actors/scheduler/native/hard_rules.hpp"
#include "actors/scheduler/native/verification.hpp"
#include "actors/scheduler/repair/repair.hpp"

namespace troupe::scheduler {

namespace proposal_detail {

constexpr std::size_t max_circle_runs = 3; // after the first, each for the colocations that the last one has broken
constexpr std::size_t max_gains_named = 4;

repair::grid grid_of(const facts& known, const assignment& chosen, const situation& now) {
  const auto& resources = now.config().resources;
  repair::grid out(resources.size(), now.config().nodes.size(), repair::absent);
  std::vector<bool> unmanaged(resources.size());
  for (std::size_t r = 0; r < resources.size(); ++r) {
    unmanaged[r] = now.unmanaged(r);
    if (!unmanaged[r]) continue;
    for (const auto& p : now.present(r)) out[{r, p.node}] = role_set_of(p.role);
  }
  for (auto u : ids_of(known.units)) {
    const auto& unit = known.units[u];
    const auto& to = chosen.units[u];
    if (unit.kind != resource_kind::primitive || !to.node.valid() || unmanaged[unit.what.at()]) continue;
    const bool promoted = to.next == role::promoted && resources[unit.what.at()].promotable; // not each group member is
    out[{unit.what.at(), to.node.at()}] = promoted ? repair::promoted : repair::unpromoted;
  }
  return out;
}

} // namespace proposal_detail

proposal propose(const cluster::state& s, const situation& now, const std::vector<down_there>& down,
                 const address_facts& addresses, const std::vector<placed_elsewhere>& elsewhere) {
  auto made = facts_of(s, now, down, addresses, elsewhere);
  allowed_nodes allowed(made, now);
  auto chosen = place(made.known, std::move(made.scores));
  std::set<unit_id> torn;
  for (std::size_t run = 0; run < proposal_detail::max_circle_runs && !std::ranges::includes(torn, chosen.torn);
       ++run) {
    torn.merge(chosen.torn);
    chosen = place(made.known, facts_of(s, now, down, addresses, elsewhere).scores, torn);
  }
  for (auto u : ids_of(made.known.units)) // a count may have decided in a run that was given up
    if (torn.contains(u) || torn.contains(made.known.units[u].parent)) chosen.units[u].by_count = true;
  auto places = proposal_detail::grid_of(made.known, chosen, now);
  return {std::move(made.known), std::move(chosen), std::move(allowed), std::move(places)};
}

// A part reads only its own rows, so the earlier parts can be changed in place.
repair_report repair_proposal(const cluster::state& s, const situation& now, proposal& proposed) {
  repair_report report;
  const verification verified(s, now, proposed.known, proposed.allowed, proposed.places);
  for (const auto& part : verified.parts_of(verified.troubled())) {
    const auto result = repair::repaired(verified.problem_of(part));
    for (const auto i : result.undecided) report.undecided.insert(part.resources[i]);
    for (const auto i : result.declined) report.declined.insert(part.resources[i]);
    std::vector<resource_name> gained;
    for (std::size_t i = 0; i < std::min(result.gained.size(), proposal_detail::max_gains_named); ++i)
      gained.push_back(now.config().resources[part.resources[result.gained[i]]].name);
    for (std::size_t i = 0; i < part.resources.size(); ++i) {
      const auto r = part.resources[i];
      if (std::ranges::equal(result.placement.row(i), proposed.places.row(r))) continue;
      std::ranges::copy(result.placement.row(i), proposed.places.row(r).begin());
      auto& change = report.changed[r];
      change.gained = gained;
      for (std::size_t n = 0; n < proposed.places.nodes(); ++n)
        change.scores.push_back(proposed.allowed.score_at({r, n}));
    }
  }
  return report;
}

std::vector<command::assignment> assignments_of(const repair::grid& places, const config::cluster& c) {
  std::vector<command::assignment> items(c.resources.size());
  for (std::size_t r = 0; r < items.size(); ++r) {
    items[r].resource = c.resources[r].name;
    const auto* roles = places.row(r).data();
    for (std::size_t n = 0, end = places.nodes(); n < end; ++n)
      if (roles[n] != repair::absent)
        items[r].places.push_back(
            {c.nodes[n].name, 0, roles[n] == repair::promoted ? config::role::promoted : config::role::started});
    std::sort(items[r].places.begin(), items[r].places.end());
  }
  std::sort(items.begin(), items.end(), [](const auto& a, const auto& b) { return a.resource < b.resource; });
  return items;
}

} // namespace troupe::scheduler
