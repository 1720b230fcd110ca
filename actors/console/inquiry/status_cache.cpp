#include "actors/console/inquiry/status_cache.hpp"

#include "actors/console/inquiry/resources/conflict_findings.hpp"
#include "actors/console/inquiry/resources/placement_findings.hpp"
#include "actors/console/inquiry/weakness.hpp"

#include <algorithm>

namespace troupe::console {

template <class Value>
std::shared_ptr<const Value> status_cache::find(const slot<Value>& in, const digest& state) {
  const std::lock_guard lock(mutex_);
  return in.state == state ? in.value : nullptr;
}

template <class Value>
void status_cache::store(slot<Value>& in, const digest& state, std::shared_ptr<const Value> value) {
  const std::lock_guard lock(mutex_);
  in.state = state;
  in.value.swap(value);
}

std::shared_ptr<const state_analysis> status_cache::analysis(diagnosis::cluster_diagnosis& d, stamp now) {
  const auto& s = d.state();
  if (auto known = d.is_local() ? nullptr : find(analysis_, s.content())) return known;
  state_analysis found{report_resources(d), plan_of_pending_raise(s, now)};
  add_conflicts(found.resources.findings, s.config().value);
  add_placement_findings(found.resources.findings, s, found.resources);
  auto made = std::make_shared<const state_analysis>(std::move(found));
  if (!d.is_local() && !std::ranges::contains(made->resources.lines, service_state::due, &service_line::now))
    store(analysis_, s.content(), made);
  return made;
}

std::shared_ptr<const std::vector<finding>> status_cache::next_losses(const cluster::state& s) {
  if (auto known = find(next_losses_, s.content())) return known;
  cluster_status found;
  add_next_losses(found, s);
  auto made = std::make_shared<const std::vector<finding>>(std::move(found.findings));
  store(next_losses_, s.content(), made);
  return made;
}

} // namespace troupe::console
