#include "actors/cluster/fencing/plug_trust.hpp"

#include "actors/cluster/holdings.hpp"
#include "conf/conflicts/plug_location.hpp"
#include "messages/config/storage_fencing.hpp"

#include <algorithm>
#include <set>
#include <span>

namespace troupe::cluster {

std::uint64_t plug_identity(const config::fence_device& device, const node_name& target) {
  const auto plug = conf::locate_plug(device, target);
  std::set<std::string> outlets;
  for (const auto& each : plug.outlets) outlets.insert(conf::spelling::plug(each));
  auto text = device.agent + '\n' + plug.address.host + '\n' + plug.address.port;
  for (const auto& outlet : outlets) text += "\nplug=" + outlet;
  for (const char* name : {"devices", "nodename", "region", "switch", "systems_uri", "target", "zone"})
    if (auto given = device.params.find(name); given != device.params.end())
      text += '\n' + given->first + '=' + conf::spelling::any_value(given->second);
  return get_le<std::uint64_t>(digest_of({std::as_bytes(std::span(text))}), 0);
}

const config::fence_device* power_device_of(const config::cluster& c, const plug_key& plug) {
  auto found = std::ranges::find(c.devices, plug.device, &config::fence_device::name);
  return found != c.devices.end() && config::switches_power_of(*found, plug.target) ? &*found : nullptr;
}

const plug_distrust* distrust_in(const plug_record& record, const config::fence_device& device,
                                 const node_name& target) {
  return record.distrust && record.distrust->identity == plug_identity(device, target) ? &*record.distrust : nullptr;
}

bool is_plug_distrusted(const state& s, const device_name& device, const node_name& target) {
  const plug_key key{target, device};
  const auto* record = s.find(key);
  const auto* configured = record != nullptr ? power_device_of(s.config().value, key) : nullptr;
  return configured != nullptr && distrust_in(record->value, *configured, target) != nullptr;
}

bool was_seen_on(const state& s, const config::fence_device& device, const node_name& target) {
  const auto* record = s.find(plug_key{target, device.name});
  return record != nullptr && record->value.seen_on == plug_identity(device, target);
}

std::optional<log_index> distrusted_since(const state& s, const node_name& target, std::uint32_t level) {
  std::optional<log_index> newest;
  for (const auto& d : s.config().value.devices)
    if (d.level == level && is_plug_distrusted(s, d.name, target))
      newest = std::max(newest.value_or(log_index{}), s.find(plug_key{target, d.name})->value.distrust->since);
  return newest;
}

bool would_test_plugs(const state& s, const node_name& target, std::uint32_t level) {
  const auto* order = fencing_ordered(s, target);
  auto since = distrusted_since(s, target, level);
  return since && order != nullptr && order->version > *since && acting_session(s, target);
}

} // namespace troupe::cluster
