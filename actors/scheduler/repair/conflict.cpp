#include "actors/scheduler/repair/conflict.hpp"

#include "actors/scheduler/repair/pruning.hpp"
#include "actors/scheduler/repair/search.hpp"

#include <numeric>
#include <set>

namespace troupe::scheduler::repair {

namespace conflict_detail {

struct question {
  const problem& p;
  const grid &start, &domain;
  const std::vector<premise>& premises;
  term wanted;

  [[nodiscard]] rule_set rules_with(const std::vector<std::size_t>& chosen) const {
    std::set<source> dropped;
    for (const auto& each : premises)
      if (const auto* from = std::get_if<source>(&each)) dropped.insert(*from);
    for (const auto i : chosen)
      if (const auto* from = std::get_if<source>(&premises[i])) dropped.erase(*from);
    auto rules = p.rules;
    std::erase_if(rules.relations, [&](const relation& r) { return dropped.contains(r.from); });
    std::erase_if(rules.limits, [&](const limit& l) { return dropped.contains(l.from); });
    for (const auto c : violations(rules, start)) waive(rules, c, start); // by unmanaged instances
    return rules;
  }

  bool is_conflict(searcher& search, const std::vector<std::size_t>& chosen) const {
    auto allowed = domain;
    quotas least(start.resources());
    for (const auto i : chosen) {
      if (const auto* kept = std::get_if<keeps_running>(&premises[i])) least[kept->resource] = kept->least;
      if (const auto* cells = std::get_if<restriction>(&premises[i]))
        for (const auto& [at, roles] : *cells) allowed[at] &= roles;
    }
    least[wanted.resource].of(wanted.roles) = 1;
    const auto rules = rules_with(chosen);
    const rule_index index(rules, start.resources(), start.nodes());
    narrow(rules, index, allowed);
    const auto found = search.run(rules, index, start, allowed, least);
    return !found.placement && !found.limit_reached;
  }
};

} // namespace conflict_detail

// Leaves out blocks of decreasing size, which needs few searches if the conflict is small.
std::optional<std::vector<std::size_t>> minimal_conflict(const problem& p, const grid& start, const grid& domain,
                                                         const std::vector<premise>& premises, std::size_t resource,
                                                         role_set roles) {
  constexpr std::size_t max_searches = 400;
  const conflict_detail::question asked{p, start, domain, premises, {resource, roles}};
  searcher search(p);
  std::vector<std::size_t> chosen(premises.size());
  std::iota(chosen.begin(), chosen.end(), std::size_t{0});
  if (!asked.is_conflict(search, chosen)) return std::nullopt;
  std::size_t searches = 0;
  for (auto block = std::bit_floor(chosen.size()); block > 0; block /= 2)
    for (std::size_t first = 0; first < chosen.size() && ++searches <= max_searches;) {
      auto fewer = chosen;
      const auto from = fewer.begin() + static_cast<std::ptrdiff_t>(first);
      fewer.erase(from, from + static_cast<std::ptrdiff_t>(std::min(block, fewer.size() - first)));
      if (asked.is_conflict(search, fewer))
        chosen = std::move(fewer);
      else
        first += block;
    }
  return chosen;
}

} // namespace troupe::scheduler::repair
