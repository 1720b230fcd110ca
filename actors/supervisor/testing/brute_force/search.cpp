#include "actors/supervisor/testing/brute_force/search.hpp"

#include <algorithm>

namespace troupe::supervisor::brute_force {

class backtracking {
public:
  backtracking(const rules& all, std::vector<std::vector<instances>> options, std::size_t first)
    : rules_(all)
    , options_(std::move(options))
    , current_(options_.size()) {
    add_step(first);
    while (steps_.size() < options_.size()) add_step(most_constrained());
  }

  std::optional<layout> run(std::size_t max_steps) {
    steps_left_ = max_steps;
    return extend(0) ? std::optional(current_) : std::nullopt;
  }

private:
  struct search_step {
    std::size_t resource;
    std::vector<const relation*> decided; // the relations whose last resource this is
  };

  bool has_step(std::size_t r) const { return std::ranges::count(steps_, r, &search_step::resource) > 0; }

  std::vector<const relation*> decided_by(std::size_t r) const {
    std::vector<const relation*> decided;
    for (const auto& rule : rules_.relations) {
      auto terms = rule.others;
      terms.push_back(rule.dependent);
      if (std::ranges::count(terms, r, &term::resource) > 0 &&
          std::ranges::all_of(terms, [&](term t) { return t.resource == r || has_step(t.resource); }))
        decided.push_back(&rule);
    }
    return decided;
  }

  // The sequence affects only the speed: a conflict should show before unrelated resources are enumerated.
  std::size_t most_constrained() const {
    std::vector<std::tuple<bool, std::size_t, std::size_t>> ranked;
    for (std::size_t r = 0; r < options_.size(); ++r)
      if (!has_step(r)) ranked.emplace_back(decided_by(r).empty(), options_[r].size(), r);
    return std::get<2>(std::ranges::min(ranked));
  }

  void add_step(std::size_t r) { steps_.push_back({r, decided_by(r)}); }

  bool is_legal(const search_step& last) const {
    for (const auto* rule : last.decided)
      if (rules_.offenders(*rule, current_, current_) != 0) return false;
    for (const auto& rule : rules_.limits)
      if (rule.uses[last.resource] > 0 && rules_.exceeds(rule, current_)) return false;
    return true;
  }

  bool extend(std::size_t depth) {
    if (depth == steps_.size()) return true;
    const auto& next = steps_[depth];
    for (const auto option : options_[next.resource]) {
      if (steps_left_ == 0) break;
      --steps_left_;
      current_[next.resource] = option;
      if (is_legal(next) && extend(depth + 1)) return true;
    }
    current_[next.resource] = {};
    return false;
  }

  const rules& rules_;
  std::vector<std::vector<instances>> options_;
  std::vector<search_step> steps_;
  layout current_;
  std::size_t steps_left_ = 0;
};

static std::vector<instances> permitted_by(const resource_rules& own) {
  std::vector<instances> all;
  for (node_set active = 0; active <= (own.allowed | own.frozen); ++active)
    for (node_set promoted = 0; promoted <= (own.max_promoted > 0 ? active : 0); ++promoted)
      if (is_subset(promoted, active) && own.permit({active, promoted})) all.push_back({active, promoted});
  return all;
}

std::optional<layout> find_layout(const rules& all, const requirement& required, std::size_t first,
                                  const layout& preferred, std::size_t max_steps) {
  std::vector<std::vector<instances>> options;
  for (std::size_t r = 0; r < all.resources.size(); ++r) {
    auto& own = options.emplace_back(permitted_by(all.resources[r]));
    std::erase_if(own, [&](instances where) { return !required(r, where); });
    if (own.empty()) return std::nullopt;
    if (const auto found = std::ranges::find(own, preferred[r]); found != own.end()) std::iter_swap(own.begin(), found);
  }
  return backtracking(all, std::move(options), first).run(max_steps);
}

} // namespace troupe::supervisor::brute_force
