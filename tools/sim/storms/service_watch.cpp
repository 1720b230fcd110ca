#include "tools/sim/storms/service_watch.hpp"

#include "tools/sim/judges/log_observer.hpp"

#include <algorithm>

namespace troupe::storms {

service_watch::service_watch(const config::cluster& c) {
  for (const auto& r : c.resources)
    if (r.managed && r.target != config::role::stopped)
      services_[r.name].allowed = {sim::most_instances(c, r.name.text), sim::most_promoted(c, r.name.text)};
}

void service_watch::see(const sim::truth_event& event) {
  using enum sim::truth_kind;
  auto found = services_.find(resource_name{event.slice});
  if (found == services_.end()) return;
  auto& s = found->second;
  if (event.kind == service_started) s.on.insert(event.machine);
  if (event.kind == service_stopped) s.on.erase(event.machine);
  if (event.kind == promoted) s.promoted.insert(event.machine);
  if (event.kind == service_stopped || event.kind == demoted) s.promoted.erase(event.machine);
  last_change_ = event.at;
  if (!s.so_far.ran) return;
  s.so_far.twice |= s.on.size() > s.allowed.instances || s.promoted.size() > s.allowed.promoted;
  bool serves = s.before.promoted > 0 ? !s.promoted.empty() : !s.on.empty();
  if (s.away_since) s.so_far.away = std::max(s.so_far.away, event.at - *s.away_since);
  s.away_since = serves ? std::nullopt : std::optional(s.away_since.value_or(event.at));
}

void service_watch::storm_begins() {
  for (auto& [name, s] : services_) {
    s.before = {s.on.size(), s.promoted.size()};
    s.so_far.ran = !s.on.empty();
  }
}

bool service_watch::all_back() const {
  return std::ranges::all_of(services_, [](const auto& each) { return each.second.is_back(); });
}

std::map<resource_name, service_outcome> service_watch::outcome(instant end) const {
  std::map<resource_name, service_outcome> out;
  for (const auto& [name, s] : services_) {
    auto& told = out[name] = s.so_far;
    told.back = s.is_back();
    if (s.away_since) told.away = std::max(told.away, end - *s.away_since);
  }
  return out;
}

} // namespace troupe::storms
