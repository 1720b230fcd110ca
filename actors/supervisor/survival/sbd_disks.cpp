#include "actors/supervisor/survival/sbd_disks.hpp"

#include "actors/cluster/attributes/reserved_attributes.hpp"
#include "actors/cluster/fencing/device_reach.hpp"
#include "actors/fencing/obedience.hpp"
#include "agents/fence/sbd/layout.hpp"

#include <algorithm>

namespace troupe::supervisor {

// The disks of the node's own sbd, which follow the boot in its report (fencing/obedience.hpp). Empty if not reported.
static std::string reported_disks(const cluster::state& s, const node_name& node, const device_name& device) {
  const auto* report = s.find(
      cluster::attribute_key{node, command::lifetime::forever, std::string(cluster::sbd_attribute) + device.text});
  auto space = report == nullptr ? std::string::npos : report->value.value.find(' ');
  return space == std::string::npos ? std::string{} : report->value.value.substr(space + 1);
}

bool sbd_ignores(const cluster::state& s, const config::fence_device& d, const node_name& executor,
                 const node_name& target) {
  if (!fencing::needs_obedience(d)) return false;
  auto disks = fencing::disks_to_agree_on(d, reported_disks(s, executor, d.name));
  return !fencing::disobedience(s, target, d.name, disks).empty();
}

bool next_disk_failure_resets(const cluster::state& s, const config::fence_device& d) {
  if (!fencing::needs_obedience(d)) return false;
  auto configured = d.params.find("devices");
  return std::ranges::any_of(d.targets, [&](const node_name& node) {
    auto disks =
        agents::sbd::disks_in(configured != d.params.end() ? configured->second : reported_disks(s, node, d.name));
    if (!disks) return false;
    if (disks->size() == 2) return cluster::has_trouble_with(s, node, d); // fencing needs both disks
    return disks->size() == 1 || cluster::has_failed_disk(s, node, d);
  });
}

} // namespace troupe::supervisor
