// What people's clocks show. No rule reads it: it only turns cluster time into dates.
#include "actors/cluster/calendars.hpp"
#include "actors/cluster/holdings.hpp"
#include "actors/cluster/ledger/cluster_clock.hpp"
#include "actors/cluster/rules/rules.hpp"

#include <algorithm>

namespace troupe::cluster {

namespace rules {

refusal check(const state& s, const provenance&, const command::calendars& c) {
  auto beyond = [](std::chrono::milliseconds by) { return by < -millennium || by > millennium; };
  if (beyond(c.ahead) || c.off.size() > config::max_nodes) return refusal::too_large;
  for (auto& off : c.off) {
    if (beyond(off.by)) return refusal::too_large;
    if (!member_of(s, off.node)) return refusal::unknown_node;
  }
  bool sorted =
      std::ranges::adjacent_find(c.off, std::ranges::greater_equal{}, &command::calendar_off::node) == c.off.end();
  return sorted ? refusal::none : refusal::out_of_order;
}

void effect(transaction& t, const provenance&, const command::calendars& c) {
  const auto& s = t.now();
  auto before = date_of(s, s.now()) - s.now();
  if (before != c.ahead) {
    auto* found = s.find(clock_history_key{});
    auto periods = found ? found->value.periods : std::vector<clock_period>{};
    if (periods.size() == max_clock_periods) periods.erase(periods.begin());
    periods.push_back({s.now(), before});
    t.put(clock_history_key{}, {std::move(periods)});
  }
  t.put(calendars_key{}, c);
}

} // namespace rules

stamp date_of(const state& s, stamp cluster_time) {
  if (auto* past = s.find(clock_history_key{}); past && cluster_time < s.now()) {
    auto period = std::ranges::lower_bound(past->value.periods, cluster_time, {}, &clock_period::until);
    if (period != past->value.periods.end()) return cluster_time + period->ahead;
  }
  auto* found = s.find(calendars_key{});
  return found ? cluster_time + found->value.ahead : cluster_time;
}

} // namespace troupe::cluster
