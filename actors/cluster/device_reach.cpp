#include "actors/cluster/device_reach.hpp"

#include "actors/cluster/holdings.hpp"
#include "messages/config/storage_fencing.hpp"

#include <algorithm>

namespace troupe::cluster {

bool has_trouble_with(const state& s, const node_name& node, const config::fence_device& device) {
  auto name = std::string(fence_trouble_attribute) + device.name.text;
  return s.find(attribute_key{node, command::lifetime::reboot, name}) != nullptr;
}

bool has_failed_disk(const state& s, const node_name& node, const config::fence_device& device) {
  auto name = std::string(failed_disk_attribute) + device.name.text;
  return s.find(attribute_key{node, command::lifetime::reboot, name}) != nullptr;
}

bool death_can_be_proved_again(const state& s, const node_name& node) {
  const auto& c = s.config().value;
  const auto& m = *member_of(s, node);
  const auto* last = s.find(attempt_key{node});
  auto ended = [&](attempt::end how) {
    return last != nullptr && last->value.boot == m.boot && last->value.ended == how;
  };
  bool device_told = ended(attempt::end::proved) && !last->value.by_operator;
  if (std::holds_alternative<down>(m.here) ? !device_told : ended(attempt::end::failed)) return false;
  auto would_tell = [&](const config::fence_device& d) {
    return config::switches_power_of(d, node) && std::ranges::any_of(s.constitution().voters, [&](const voter& v) {
             return acting_session(s, v.node) && !has_trouble_with(s, v.node, d);
           });
  };
  return config::can_be_proved_dead(c, node) && std::ranges::any_of(c.devices, would_tell);
}

} // namespace troupe::cluster
