#include "actors/cluster/reports/node_findings.hpp"

#include "actors/cluster/reports/trouble_attributes.hpp"
#include "messages/findings/kinds.hpp"
#include "messages/findings/published.hpp"

#include <algorithm>

namespace troupe::cluster {

command::finding_source source_of(console::finding_kind kind) {
  using enum console::finding_kind;
  if (kind == fence_device_failing || kind == fence_target_failing) return command::finding_source::devices;
  if (kind == peer_unreachable) return command::finding_source::links;
  return kind == alert_failing ? command::finding_source::alerts : command::finding_source::host;
}

std::vector<console::finding> findings_of(const state& s, const node_name& node) {
  std::vector<console::finding> out;
  const auto& records = s.all<findings_key>();
  for (auto at = records.lower_bound({node, {}}); at != records.end() && at->first.node == node; ++at)
    for (const auto& f : at->second.value.items) out.push_back(console::from_published(at->first, f));
  const auto& attributes = s.all<attribute_key>();
  for (auto lasts : {command::lifetime::reboot, command::lifetime::forever}) {
    auto is_finding = [&](const attribute_key& key) {
      return key.node == node && key.lasts == lasts && key.name.starts_with(trouble_attribute);
    };
    for (auto at = attributes.lower_bound({node, lasts, std::string(trouble_attribute)});
         at != attributes.end() && is_finding(at->first); ++at)
      out.push_back(finding_from_attribute(at->first, at->second.value.value));
  }
  return out;
}

void keep_transitions(const state& s, command::findings_changed& c) {
  const auto* record = s.find(findings_key_of(c.node, c.source));
  auto was_reported = [&](const command::published_finding& f) {
    return record != nullptr && std::ranges::any_of(record->value.items, [&](const auto& old) {
             return old.identity() == f.identity() && old.level != command::finding_level::notice;
           });
  };
  std::erase_if(c.raised, [&](const auto& f) { return f.level == command::finding_level::notice || was_reported(f); });
  const auto& devices = s.config().value.devices;
  std::erase_if(c.cleared, [&](const auto& f) { // a device that was removed does not work again
    return !was_reported(f) || (c.source == command::finding_source::devices &&
                                std::ranges::count(devices, f.device, &config::fence_device::name) == 0);
  });
}

} // namespace troupe::cluster
