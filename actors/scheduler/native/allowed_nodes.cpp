#include "actors/scheduler/native/allowed_nodes.hpp"

namespace troupe::scheduler {

allowed_nodes::allowed_nodes(const placement_facts& input, const situation& now)
  : scores_(now.config().resources.size(), now.config().nodes.size(), -score::limit) {
  const auto& f = input.known;
  for (auto n : ids_of(f.nodes)) is_usable_.push_back(f.state_of[n].usable() ? 1 : 0);
  for (auto u : ids_of(f.units)) { // the best of a clone's instances counts, unless the clone itself is kept away
    const auto& unit = f.units[u];
    if (unit.kind != resource_kind::primitive) continue;
    const auto own = scores_.row(unit.what.at());
    const auto* instance = input.scores.scores[u.at()].data();
    const auto* whole = unit.clone.valid() ? input.scores.scores[unit.clone.at()].data() : instance;
    for (std::size_t n = 0; n < own.size(); ++n)
      own.data()[n] = std::max(own.data()[n], whole[n] < 0 ? std::min(whole[n], instance[n]) : instance[n]);
  }
  std::multimap<unit_id, std::size_t> promotable_in; // by clone
  for (std::size_t r = 0; r < scores_.resources(); ++r) {
    if (!now.config().resources[r].promotable) continue;
    promotions_[r].resize(scores_.nodes());
    promotable_in.emplace(f.units[f.unit_of[resource_id{r}]].clone, r);
  }
  for (const auto& said : f.promotion_scores) promotions_.at(said.what.at())[said.where.at()].by_agent = said.value;
  for (const auto& location : input.scores.promoted)
    for (auto [at, end] = promotable_in.equal_range(location.what); at != end; ++at) {
      auto& sum = promotions_.at(at->second)[location.where.at()].by_locations;
      sum = add_scores(sum, location.weight);
    }
}

allowed_nodes::promotion allowed_nodes::promotion_at(repair::position at) const {
  const auto found = promotions_.find(at.resource);
  return found == promotions_.end() ? promotion{} : found->second[at.node];
}

repair::grid allowed_nodes::domain(const situation& now, const repair::grid& proposal) const {
  using namespace repair;
  grid out(scores_.resources(), scores_.nodes(), absent);
  for (std::size_t r = 0; r < out.resources(); ++r) {
    if (now.target(r) == config::role::stopped) continue;
    const auto* scores = scores_.row(r).data();
    const auto *proposed = proposal.row(r).data(), *usable = is_usable_.data();
    auto* allowed = out.row(r).data();
    for (std::size_t n = 0, end = out.nodes(); n < end; ++n)
      if (usable[n] != 0 && (scores[n] >= 0 || (proposed[n] != absent && scores[n] > -score::limit)))
        allowed[n] = absent | unpromoted;
  }
  add_promotions(now, proposal, out);
  for (std::size_t r = 0; r < out.resources(); ++r)
    if (now.unmanaged(r)) std::ranges::copy(proposal.row(r), out.row(r).begin());
  for (std::size_t n = 0; n < out.nodes(); ++n)
    for (std::size_t r = 0; now.use_of(n) == node_use::maintenance && r < out.resources(); ++r)
      out[{r, n}] = proposal[{r, n}];
  return out;
}

// The repair promotes only an instance that has a score of its own, and only on a node that can act now.
void allowed_nodes::add_promotions(const situation& now, const repair::grid& proposal, repair::grid& domain) const {
  for (const auto& [r, by_node] : promotions_) {
    if (now.target(r) != config::role::promoted) continue;
    std::vector<bool> is_primary(domain.nodes());
    for (const auto& p : now.present(r)) is_primary[p.node] = p.role == config::role::promoted;
    for (std::size_t n = 0; n < domain.nodes(); ++n) {
      const auto& [by_agent, by_locations] = by_node[n];
      const bool can_act = is_primary[n] || (now.use_of(n) != node_use::keeps_only && now.use_of(n) != node_use::gated);
      const bool qualifies = can_act && by_agent >= 0 && add_scores(*by_agent, by_locations) >= 0;
      const bool is_proposed = proposal[{r, n}] == repair::promoted && by_locations > -score::limit;
      if (domain[{r, n}] != repair::absent && (qualifies || is_proposed)) domain[{r, n}] |= repair::promoted;
    }
  }
}

} // namespace troupe::scheduler
