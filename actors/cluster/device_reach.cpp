#include "actors/cluster/device_reach.hpp"

#include "actors/cluster/holdings.hpp"
#include "messages/config/storage_fencing.hpp"

#include <algorithm>

namespace troupe::cluster {

bool has_trouble_with(const state& s, const node_name& node, const config::fence_device& device) {
  auto name = std::string(fence_trouble_attribute) + device.name.text;
  return s.find(attribute_key{node, command::lifetime::reboot, name}) != nullptr;
}

std::string fence_trouble_name(const fence_trouble_subject& subject) {
  return std::string(fence_trouble_attribute) + subject.device.text +
         (subject.target.empty() ? "" : "/" + subject.target.text);
}

fence_trouble_subject subject_of_fence_trouble(std::string_view attribute) {
  TROUPE_ASSERT(attribute.starts_with(fence_trouble_attribute), "the attribute reports a fence device");
  std::string rest(attribute.substr(fence_trouble_attribute.size()));
  auto slash = rest.find('/');
  return {device_name{rest.substr(0, slash)}, node_name{slash == std::string::npos ? "" : rest.substr(slash + 1)}};
}

bool cannot_fence(const state& s, const node_name& executor, const config::fence_device& device,
                  const node_name& target) {
  return has_trouble_with(s, executor, device) ||
         s.find(attribute_key{executor, command::lifetime::reboot, fence_trouble_name({device.name, target})}) !=
             nullptr;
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
             return acting_session(s, v.node) && !cannot_fence(s, v.node, d, node);
           });
  };
  return config::can_be_proved_dead(c, node) && std::ranges::any_of(c.devices, would_tell);
}

} // namespace troupe::cluster
