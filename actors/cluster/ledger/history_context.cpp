#include "actors/cluster/ledger/history_context.hpp"

#include "actors/cluster/guests.hpp"
#include "messages/config/sites.hpp"
#include "messages/config/storage_fencing.hpp"

#include <algorithm>

namespace troupe::cluster {

namespace {

std::vector<device_name> storage_device_names(const state& s, const node_name& target) {
  std::vector<device_name> out;
  for (const auto* device : config::storage_devices_of(s.config().value, target)) out.push_back(device->name);
  return out;
}

// The storage devices act alone on a level without power devices.
std::vector<device_name> devices_of_level(const state& s, const node_name& target, std::uint32_t level) {
  std::vector<device_name> out;
  if (level == by_its_machine) return out;
  for (const auto& device : s.config().value.devices)
    if (device.level == level && config::switches_power_of(device, target)) out.push_back(device.name);
  return out.empty() ? storage_device_names(s, target) : out;
}

std::vector<device_name> devices_of_attempt(const state& s, const node_name& target, log_index id) {
  const auto* found = s.find(attempt_key{target});
  if (found == nullptr || found->value.id != id) return {};
  return devices_of_level(s, target, found->value.level);
}

log_index operation_in(const state& after, const command::body& what) {
  if (const auto* c = std::get_if<command::operation_advanced>(&what)) return c->id;
  if (const auto* c = std::get_if<command::operation_cancelled>(&what)) return c->id;
  if (const auto* c = std::get_if<command::operation_reported>(&what)) return c->id;
  return after.index();
}

} // namespace

history::command_context history_context(const state& after, const command::body& what) {
  if (command::concerns_operation(what)) {
    const auto* found = after.find(operation_key{operation_in(after, what)});
    if (found == nullptr || found->version != after.index()) return {};
    return {.operation = std::make_shared<const operations::record>(found->value)};
  }
  if (const auto* begun = std::get_if<command::fence_attempt>(&what))
    return {devices_of_level(after, begun->target, begun->level)};
  if (const auto* failure = std::get_if<command::fence_failed>(&what))
    return {devices_of_attempt(after, failure->target, failure->attempt)};
  if (const auto* proof = std::get_if<command::fence_proof>(&what)) {
    if (proof->kind == config::proof_kind::storage) return {storage_device_names(after, proof->target)};
    return {devices_of_attempt(after, proof->target, proof->attempt)};
  }
  if (const auto* request = std::get_if<command::directive>(&what))
    return {.subject_is_node =
                std::ranges::count(after.config().value.nodes, node_name{request->subject}, &config::node::name) > 0,
            .subject_is_site = config::names_site(after.config().value, request->subject)};
  return {};
}

} // namespace troupe::cluster
