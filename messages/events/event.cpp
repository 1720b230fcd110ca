#include "messages/events/event.hpp"

namespace troupe::console {

std::span<const std::string_view> value_names(event_action) {
  static constexpr std::string_view names[] = {"", "start", "stop", "promote", "demote", "migrate"};
  static_assert(std::size(names) == static_cast<std::size_t>(event_action::migrate) + 1);
  return names;
}

std::span<const std::string_view> value_names(event_result) {
  static constexpr std::string_view names[] = {"",        "ok",       "failed",    "not_run",    "cancelled", "stuck",
                                               "stopped", "started",  "promoted",  "unpromoted", "power",     "reboot",
                                               "storage", "watchdog", "confirmed", "assumed",    "clean"};
  static_assert(std::size(names) == static_cast<std::size_t>(event_result::clean) + 1);
  return names;
}

std::size_t weight_of(const event_data& d) {
  constexpr std::size_t fixed = 272, per_name = 32; // not sizeof: all nodes must keep the same parts
  auto bytes = fixed + d.node.text.size() + d.resource.text.size() + d.name.size() + d.value.size() + d.cause.size();
  for (const auto& device : d.devices) bytes += per_name + device.text.size();
  for (const auto* list : {&d.nodes, &d.promoted})
    for (const auto& node : *list) bytes += per_name + node.text.size();
  return bytes;
}

std::size_t weight_of(const std::vector<event_data>& parts) {
  std::size_t bytes = 0;
  for (const auto& part : parts) bytes += weight_of(part);
  return bytes;
}

void limit_parts(event& e, std::size_t& bytes) {
  bytes += weight_of(e.parts);
  if (bytes <= max_answer_parts_bytes) return;
  e.parts_left_out += static_cast<std::uint32_t>(e.parts.size());
  e.parts.clear();
}

} // namespace troupe::console
