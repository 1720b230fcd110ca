// The key `last-resort` of a fence device. The levels below such a device are not given up after a short silence.
#pragma once

#include "actors/fencing/device_work.hpp"

#include <algorithm>
#include <span>

namespace troupe::fencing {

// Each of them may take a whole `timeout`, so a large cluster does not try a lower level from all its nodes.
inline constexpr std::size_t executors_before_last_resort = 3;

inline bool is_last_resort_for(const config::fence_device& d, const node_name& target) {
  return d.last_resort && std::ranges::binary_search(d.targets, target);
}

inline bool is_last_resort(std::span<const config::fence_device> devices, const node_name& target,
                           std::uint32_t level) {
  return std::ranges::any_of(devices, [&](const auto& d) { return d.level == level && is_last_resort_for(d, target); });
}

inline bool precedes_last_resort(std::span<const config::fence_device> devices, const node_name& target,
                                 const device_name& device) {
  const auto own = std::ranges::find(devices, device, &config::fence_device::name);
  return own != devices.end() && std::ranges::any_of(devices, [&](const auto& d) {
           return d.level > own->level && is_last_resort_for(d, target);
         });
}

// For a job after whose failure another route follows. Before a last resort, a call that fails quickly is repeated.
inline job before_next_route(job j, std::span<const config::fence_device> devices, const device_name& device) {
  j.single_try = !precedes_last_resort(devices, j.target, device);
  if (!j.single_try) j.budget = std::ranges::find(devices, device, &config::fence_device::name)->timeout;
  return j;
}

} // namespace troupe::fencing
