#include "actors/scheduler/repair/offer.hpp"

#include "actors/scheduler/repair/protection.hpp"
#include "actors/scheduler/repair/pruning.hpp"
#include "messages/types/score.hpp"

namespace troupe::scheduler::repair {

namespace offer_detail {

// No command moves an instance of a clone, or a primary away from a location of infinity, so those stay.
grid domain_for_moves(const problem& p, const rule_index& index, const grid& serving) {
  auto domain = p.grid_of(&option::usable);
  narrow(p.rules, index, domain);
  domain.for_each_position([&](position at) {
    const auto& o = p.options[at];
    const auto& d = p.resources[at.resource];
    const bool is_fixed = d.is_held_back || (serving[at] == promoted && o.promotion_rank >= score::limit);
    const auto stays = std::max(o.held, is_fixed ? promoted : d.max > 1 ? unpromoted : absent);
    domain[at] = (domain[at] | serving[at]) & roles_from(std::min(serving[at], stays));
  });
  return domain;
}

std::optional<offered_move> move_of(std::size_t r, const grid& before, const grid& after) {
  if (std::ranges::equal(after.row(r), before.row(r), std::greater_equal{})) return std::nullopt;
  const auto role = count_of(before, r, promoted) > 0 ? promoted : unpromoted;
  std::optional<std::size_t> from, to;
  for (std::size_t n = 0; n < after.nodes(); ++n) {
    if (after[{r, n}] == role && before[{r, n}] < role) to = n;
    if (before[{r, n}] == role && after[{r, n}] < role) from = n;
  }
  if (!from || !to) return std::nullopt;
  return offered_move{r, *from, *to, role == promoted};
}

bool follows_a_move(const problem& p, const rule_index& index, std::size_t resource, const grid& before,
                    const grid& after) {
  return std::ranges::any_of(index.rules_of(resource), [&](std::size_t rule) {
    const auto* r = p.rules.relation_at(rule);
    return r != nullptr && !r->apart && r->within != reach::cluster && r->subject.resource == resource &&
           std::ranges::any_of(r->others,
                               [&](const term& t) { return move_of(t.resource, before, after).has_value(); });
  });
}

} // namespace offer_detail

std::vector<offered_move> moves_that_help(const problem& p, const grid& serving, const term& goal) {
  using namespace offer_detail;
  const rule_index index(p.rules, serving.resources(), serving.nodes());
  const protection guards(p, index);
  if (guards.is_blocked(goal)) return {};
  auto rules = p.rules;
  for (const auto c : violations(rules, serving)) waive(rules, c, serving); // by unmanaged instances
  auto wanted = counts_in(serving);
  wanted[goal.resource].of(goal.roles) = 1;
  const auto after = searcher(p).run(rules, index, serving, domain_for_moves(p, index, serving), wanted).placement;
  if (!after) return {};

  std::vector<offered_move> moves;
  for (std::size_t r = 0; r < serving.resources(); ++r)
    if (const auto move = move_of(r, serving, *after); move && !follows_a_move(p, index, r, serving, *after))
      moves.push_back(*move);
  if (moves.size() > max_offered_moves) return {};
  auto first = moves.end();
  for (auto move = moves.begin(); move != moves.end(); ++move) {
    const auto together = guards.companions_of({move->resource});
    auto alone = serving;
    for (std::size_t r = 0; r < together.size(); ++r) {
      const auto own = together[r] ? move_of(r, serving, *after) : std::nullopt;
      if (!own) continue;
      std::ranges::copy(after->row(r), alone.row(r).begin());
      move->needs_ban = move->needs_ban || p.options[{r, own->from}].score >= score::limit;
    }
    if (first == moves.end() && violations(rules, alone).empty()) first = move;
  }
  if (first == moves.end()) return {};
  std::iter_swap(moves.begin(), first);
  return moves;
}

} // namespace troupe::scheduler::repair
