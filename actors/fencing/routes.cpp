#include "actors/fencing/routes.hpp"

#include "actors/cluster/fencing/device_reach.hpp"
#include "actors/fencing/last_resort.hpp"

#include <algorithm>
#include <map>
#include <tuple>

namespace troupe::fencing {

bool is_known_to_fail(const cluster::state& s, const route& way, const node_name& target) {
  return std::ranges::any_of(s.config().value.devices, [&](const config::fence_device& d) {
    return d.level == way.level && std::ranges::binary_search(d.targets, target) &&
           cluster::cannot_fence(s, way.executor, d, target);
  });
}

std::optional<route> next_route(std::span<const route_option> options, const std::set<route>& tried) {
  std::map<std::uint32_t, std::size_t> failures; // by level
  for (const auto& way : tried) ++failures[way.level];
  const auto rank = [&](const route_option& o) {
    // The device may have refused a second session. Its present caller can make the calls one after another.
    const bool has_session = o.busy && failures[o.way.level] > 0;
    return std::tuple(o.doubtful_executor, !o.has_proof, o.known_to_fail, !has_session, failures[o.way.level],
                      o.way.level, o.busy);
  };
  const auto must_wait = [&](const route_option& o) {
    return o.last_resort && std::ranges::any_of(options, [&](const route_option& lower) {
             return lower.way.level < o.way.level && !tried.contains(lower.way) &&
                    failures[lower.way.level] < executors_before_last_resort &&
                    std::pair(lower.doubtful_executor, !lower.has_proof) <=
                        std::pair(o.doubtful_executor, !o.has_proof);
           });
  };
  const route_option* best = nullptr;
  for (const auto& option : options)
    if (!tried.contains(option.way) && !must_wait(option) && (best == nullptr || rank(option) < rank(*best)))
      best = &option;
  return best != nullptr ? std::optional(best->way) : std::nullopt;
}

} // namespace troupe::fencing
