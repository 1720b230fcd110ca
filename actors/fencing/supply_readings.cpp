#include "actors/fencing/supply_readings.hpp"

#include "actors/cluster/fencing/plug_trust.hpp"
#include "actors/cluster/holdings.hpp"
#include "messages/config/storage_fencing.hpp"
#include "messages/level.hpp"

namespace troupe::fencing {

bool is_other_supply(const config::fence_device& other, const config::fence_device& device, const node_name& target) {
  return other.name != device.name && other.level == device.level && config::switches_power_of(other, target);
}

void supply_readings::forget_outdated(const cluster::state& s, const node_name& target) {
  std::erase_if(readings_, [&](const auto& each) { return cluster::member_of(s, each.first) == nullptr; });
  std::erase_if(readings_[target], [&](const auto& each) {
    const auto* device = cluster::power_device_of(s.config().value, {target, each.first});
    return device == nullptr || cluster::plug_identity(*device, target) != each.second.identity ||
           cluster::member_of(s, target)->boot != each.second.boot;
  });
}

supply_verdict supply_readings::add(const cluster::state& s, const config::fence_device& device,
                                    const node_name& target, bool off, instant now) {
  std::vector<const config::fence_device*> others;
  for (const auto& d : s.config().value.devices)
    if (is_other_supply(d, device, target)) others.push_back(&d);
  if (others.empty()) return {.suspect = off};
  forget_outdated(s, target);
  auto& known = readings_[target];
  const reading first{cluster::plug_identity(device, target), cluster::member_of(s, target)->boot, off, now, now};
  auto& own = known.try_emplace(device.name, first).first->second;
  if (own.off != off) own = first;
  own.last = now;

  supply_verdict out;
  if (off && !cluster::was_seen_on(s, device, target)) return {.suspect = true};
  if (!off) {
    auto on = others;
    std::erase_if(on, [&](const auto* d) { return !known.contains(d->name) || known.at(d->name).off; });
    if (!on.empty()) on.push_back(&device);
    for (const auto* d : on)
      if (!cluster::was_seen_on(s, *d, target)) out.seen_on.push_back(d->name);
    return out;
  }
  for (const auto* d : others) {
    auto other = known.find(d->name);
    if (other == known.end() || other->second.last < own.since)
      out.read_again.push_back(d->name);
    else if (!other->second.off)
      return {};
  }
  out.suspect = out.read_again.empty();
  return out;
}

} // namespace troupe::fencing
