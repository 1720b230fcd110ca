#include "actors/cluster/fencing/device_reach.hpp"

#include "actors/cluster/fencing/plug_trust.hpp"
#include "actors/cluster/holdings.hpp"
#include "actors/cluster/reports/node_findings.hpp"
#include "actors/cluster/reports/trouble_attributes.hpp"
#include "messages/config/storage_fencing.hpp"
#include "messages/findings/kinds.hpp"

#include <algorithm>

namespace troupe::cluster {

static bool reports_device_fault(const state& s, const node_name& node, console::finding_kind kind,
                                 const device_name& device, const node_name& subject) {
  return std::ranges::any_of(findings_of(s, node), [&](const console::finding& f) {
    return f.kind == kind && f.device == device && f.node == subject;
  });
}

bool has_trouble_with(const state& s, const node_name& node, const config::fence_device& device) {
  return reports_device_fault(s, node, console::finding_kind::fence_device_failing, device.name, node);
}

bool cannot_fence(const state& s, const node_name& executor, const config::fence_device& device,
                  const node_name& target) {
  return has_trouble_with(s, executor, device) || is_plug_distrusted(s, device.name, target) ||
         reports_device_fault(s, executor, console::finding_kind::fence_target_failing, device.name, target);
}

bool has_failed_disk(const state& s, const node_name& node, const config::fence_device& device) {
  return reports_device_fault(s, node, console::finding_kind::fence_disk_failed, device.name, node);
}

bool concerns_device_reach(const change& c) {
  if (const auto* row = std::get_if<row_change<attribute_key>>(&c))
    return row->key.name.starts_with(fence_trouble_attribute);
  if (std::holds_alternative<row_change<plug_key>>(c)) return true;
  const auto* row = std::get_if<row_change<findings_key>>(&c);
  return row != nullptr && row->key.source == command::finding_source::devices;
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
