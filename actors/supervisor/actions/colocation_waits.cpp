// The scheduler does not know the orders, so it assigns a resource that an order keeps down, and those that are
// colocated with it. These must not run alone. Only assignments count: a restart does not affect colocated resources.
#include "actors/supervisor/actions/situation.hpp"
#include "messages/actions.hpp"

#include <algorithm>

namespace troupe::supervisor {

namespace colocation_detail {

// A resource that has never been assigned may be new, or may have no node. That delays a start, but causes no stop.
bool counts_without_assignment(const situation& sees, const resource_name& r, bool for_start) {
  const auto& s = sees.state();
  if (cluster::is_held(s, r)) return true;
  const auto* defined = cluster::definition_of(s, r, cluster::standing_of(s, r)->defined_at);
  TROUPE_ASSERT(defined != nullptr, "a configured resource has a definition");
  return !for_start && cluster::wanted_role(s, *defined, sees.known().group_of(r)) != config::role::stopped;
}

std::size_t count_places(const situation& sees, const edge& e, bool for_start) {
  if (sees.undecided(e.other)) return counts_without_assignment(sees, e.other, for_start) ? e.at_least : 0;
  return static_cast<std::size_t>(std::ranges::count_if(sees.places(e.other), [&](const auto& p) {
    return e.first_action != config::action::promote || p.role == config::role::promoted ||
           !sees.managed(e.other, p.node);
  }));
}

bool is_assigned(const situation& sees, const resource_name& dependent, const edge& e, bool for_start) {
  if (e.choice == 0) return count_places(sees, e, for_start) > 0;
  std::size_t count = 0;
  for (const auto& one : sees.known().predecessors(dependent))
    if (one.choice == e.choice) count += count_places(sees, one, for_start);
  return count >= e.at_least;
}

// An unmanaged instance keeps running without its requirements.
std::vector<const edge*> requirements(const situation& sees, const resource_name& r, config::action action) {
  std::vector<const edge*> out;
  if (std::ranges::any_of(sees.places(r), [&](const auto& p) { return !sees.managed(r, p.node); })) return out;
  for (const auto* edges : {&sees.known().predecessors(r), &sees.known().colocated_with(r)})
    for (const auto& e : *edges)
      if (e.mandatory && e.symmetrical && brings_up(e.first_action) &&
          (e.then_action == action || e.then_action == config::action::start))
        out.push_back(&e);
  return out;
}

} // namespace colocation_detail

// Colocations and orders together may form a cycle, which `answers` does not allow.
bool situation::is_kept_down(const resource_action& asked, bool for_start) {
  auto& cache = for_start ? kept_from_starting_ : kept_down_;
  if (const auto known = cache.find(asked); known != cache.end()) return known->second;
  std::map<resource_action, resource_action> needed_by{{asked, asked}};
  for (std::vector open{asked}; !open.empty();) {
    auto at = std::move(open.back());
    open.pop_back();
    for (const auto* e : colocation_detail::requirements(*this, at.first, at.second)) {
      const resource_action next{e->other, e->first_action};
      const auto known = cache.find(next);
      const bool is_new = known == cache.end(), is_required = e->choice == 0;
      if (!colocation_detail::is_assigned(*this, at.first, *e, for_start) ||
          (is_required && !is_new && known->second)) {
        while (cache.emplace(at, true).second) at = needed_by.at(at);
        return true;
      }
      if (is_required && is_new && needed_by.emplace(next, at).second) open.push_back(next);
    }
  }
  for (const auto& [visited, dependent] : needed_by) cache.emplace(visited, false);
  return false;
}

const edge* situation::unmet_colocation(const resource_name& r, config::action then, bool for_start) {
  for (const auto& e : known_.colocated_with(r))
    if (e.then_action == then &&
        (!colocation_detail::is_assigned(*this, r, e, for_start) || is_kept_down({e.other, e.first_action}, for_start)))
      return &e;
  return nullptr;
}

} // namespace troupe::supervisor
