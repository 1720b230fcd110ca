#include "actors/cluster/outages/accounts.hpp"

#include "actors/cluster/outages/outage_book.hpp"

#include <algorithm>

namespace troupe::cluster {

static outages::account account_of(const state& s, const outages::record& o, stamp now) {
  return {o, o.is_over() ? o.changed : std::max(o.changed, outage_rules::date_for(s, o, std::max(now, s.now())))};
}

std::vector<outages::account> all_outages(const state& s, stamp now) {
  std::vector<outages::account> out;
  for (const auto& [key, stored] : s.all<outage_key>()) out.push_back(account_of(s, stored.value, now));
  return out;
}

std::vector<outages::account> recent_outages(const state& s, stamp now) {
  std::vector<outages::account> out;
  bool has_failover = false;
  const auto& all = s.all<outage_key>();
  for (auto at = all.rbegin(); at != all.rend(); ++at) {
    const auto& o = at->second.value;
    if (o.is_planned() || (out.size() >= max_status_outages && (has_failover || !o.is_failover()))) continue;
    has_failover = has_failover || o.is_failover();
    out.push_back(account_of(s, o, now));
  }
  std::ranges::reverse(out);
  return out;
}

std::vector<outages::availability> availabilities(const state& s, stamp now) {
  std::vector<outages::availability> out;
  for (const auto& [name, configured] : s.config().resources) {
    const auto* stored = s.find(availability_key{name});
    auto& a = out.emplace_back(stored != nullptr ? stored->value : outages::availability{name});
    a.terms.clear();
    if (a.is != outages::service_state::down) continue;
    const auto& o = s.find(outage_key{a.outage})->value;
    const auto until = std::max(now, s.now());
    const auto so_far = s.find(steady_clock_key{}) != nullptr ? outage_rules::steady_time(s, until) - a.since
                                                              : outage_rules::date_for(s, o, until) - a.since;
    (o.is_planned() ? a.planned : a.unplanned).downtime += std::max(so_far, outages::span{});
  }
  return out;
}

bool is_in_outage(const state& s, const resource_name& resource) {
  const auto* stored = s.find(availability_key{resource});
  return stored != nullptr && stored->value.is == outages::service_state::down;
}

} // namespace troupe::cluster
