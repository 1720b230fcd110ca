#include "actors/cluster/addresses/failback_delay.hpp"

#include "actors/cluster/addresses/address_tracking.hpp"
#include "actors/cluster/failures/failure_pauses.hpp"

namespace troupe::cluster {

static stamp failback_delay_end(const state& s, const config::resource& address, const node_name& node) {
  stamp changed{};
  for (const auto& c : conditions_of(address))
    if (const auto* found = result_of(s, node, c.id)) changed = std::max(changed, found->since);
  return changed + std::chrono::ceil<stamp::duration>(address.failback_delay);
}

bool awaits_failback(const state& s, const config::resource& address, const node_name& holder,
                     const node_name& candidate) {
  return address.failback_delay != duration{} &&
         s.now() < std::max(failback_delay_end(s, address, holder), failback_delay_end(s, address, candidate));
}

std::optional<stamp> next_pause_end(const state& s) {
  auto first = next_failure_pause_end(s);
  if (s.all<tracking_key>().empty()) return first;
  for (const auto& r : s.config().value.resources) {
    if (r.failback_delay == duration{}) continue;
    for (const auto& [key, results] : s.all<tracking_key>())
      if (const auto end = failback_delay_end(s, r, key.node); end > s.now())
        first = std::min(first.value_or(end), end);
  }
  return first;
}

} // namespace troupe::cluster
