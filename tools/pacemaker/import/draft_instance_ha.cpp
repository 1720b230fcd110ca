// OpenStack instance HA: one resource replaces NovaEvacuate, fence_compute and nova-compute-wait.
#include "tools/pacemaker/import/draft.hpp"

#include <fmt/format.h>

namespace troupe::pacemaker::import_cib {

bool drafter::replaced_by_evacuation(const cib::resource& from) {
  if (from.agent == "fence_compute" || from.agent == "fence_evacuate") {
    proves_nothing_.emplace(from.id);
    leave_out(from, "instance HA",
              "ocf:troupe:nova-evacuate forces a fenced host down and evacuates it (see docs/recipes/instance-ha.md)");
    return true;
  }
  if (from.agent != "nova-compute-wait") return false;
  leave_out(from, "instance HA", "Troupe starts nothing on a fenced host until the host is evacuated");
  return true;
}

void drafter::evacuation(const cib::resource& from, config::resource& to) {
  if (from.agent != "NovaEvacuate") return;
  to.agent = {"ocf", "troupe", "nova-evacuate"};
  to.params = {{"cloud", "admin"}};
  differs("instance HA",
          fmt::format("{}: converted to ocf:troupe:nova-evacuate, without its parameters. Define the cloud 'admin' in "
                      "/etc/openstack/clouds.yaml. All instances are evacuated, whatever their evacuable tags",
                      from.id));
  for (auto& n : out_.cluster.nodes)
    if (n.always_fence) n.evacuate = true;
  remark("instance HA", "each compute node needs evacuate = true; it was set on all "
                        "remote nodes, and on no others");
}

} // namespace troupe::pacemaker::import_cib
