#include "actors/cluster/reports/trouble_attributes.hpp"

#include "messages/console/console.hpp"
#include "messages/findings/kinds.hpp"

#include <algorithm>

namespace troupe::cluster {

namespace trouble_detail {

using console::finding_kind;

struct attribute_kind {
  std::string_view prefix;
  finding_kind kind;
};

constexpr auto attribute_kinds = std::to_array<attribute_kind>({
    {fence_trouble_attribute, finding_kind::fence_device_failing},
    {failed_disk_attribute, finding_kind::fence_disk_failed},
    {"trouble/link/leader/", finding_kind::link_down},
    {"trouble/link/fellow/", finding_kind::peer_unreachable},
    {"trouble/alert/", finding_kind::alert_failing},
    {"trouble/commands", finding_kind::agent_commands_missing},
    {"trouble/data/inodes", finding_kind::disk_inodes_low},
    {"trouble/data/space", finding_kind::disk_space_low},
    {"trouble/history", finding_kind::history_not_written},
    {"trouble/network/ethernet-mtu", finding_kind::mtu_below_ethernet},
    {"trouble/network/mtu", finding_kind::mtu_too_small},
    {"trouble/network/tcp", finding_kind::tcp_blocked},
    {"trouble/network/unreachable", finding_kind::network_down},
    {"trouble/pacemaker/enabled/", finding_kind::pacemaker_enabled},
    {"trouble/pacemaker/running/", finding_kind::pacemaker_running},
    {"trouble/takeover", finding_kind::takeover_unfinished},
});

console::finding device_finding(const attribute_key& key, const std::string& cause) {
  const auto subject = key.name.substr(fence_trouble_attribute.size());
  const auto slash = subject.find('/');
  console::finding f{.kind = finding_kind::fence_device_failing,
                     .node = key.node,
                     .device = device_name{console::cut(subject.substr(0, slash), config::max_name)},
                     .cause = cause};
  if (slash == std::string::npos || slash + 1 == subject.size()) return f;
  f.kind = finding_kind::fence_target_failing;
  f.node = node_name{console::cut(subject.substr(slash + 1), config::max_name)};
  f.nodes = {key.node};
  return f;
}

} // namespace trouble_detail

std::optional<std::string> trouble_name(const console::finding& f) {
  using namespace trouble_detail;
  if (f.kind == finding_kind::fence_target_failing)
    return std::string(fence_trouble_attribute) + f.device.text + "/" + f.node.text;
  const auto* found = std::ranges::find(attribute_kinds, f.kind, &attribute_kind::kind);
  // The attribute of a notice would read as a warning.
  if (found == attribute_kinds.end() || urgency_of(describe(f)) == console::urgency::notice) return std::nullopt;
  return std::string(found->prefix) + f.device.text + f.name;
}

std::string trouble_text(const console::finding& f) {
  using enum console::finding_kind;
  return f.kind == fence_device_failing || f.kind == fence_target_failing ? f.cause : text_of(describe(f));
}

console::finding finding_from_attribute(const attribute_key& key, const std::string& value) {
  using namespace trouble_detail;
  if (key.name.starts_with(fence_trouble_attribute)) return device_finding(key, value);
  console::finding f{.node = key.node, .what = value};
  for (const auto& each : attribute_kinds) {
    if (!key.name.starts_with(each.prefix)) continue;
    f.kind = each.kind;
    (entry_of(f.kind).scope == console::finding_scope::device ? f.device.text : f.name) =
        console::cut(key.name.substr(each.prefix.size()), config::max_name);
  }
  return f;
}

} // namespace troupe::cluster
