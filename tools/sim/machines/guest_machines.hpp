// Machines that live in a service of another one. Such a machine has power while its service runs somewhere, and only
// then: no device and no operator switches it on. When it crashes, its service has died.
#pragma once

#include "messages/config/config.hpp"
#include "tools/sim/kernel.hpp"

#include <functional>
#include <map>
#include <set>

namespace troupe::sim {

class guest_machines {
public:
  struct means {
    std::function<void(machine_index)> power_on;
    std::function<void(machine_index, truth_detail why)> power_off;
    std::function<void(machine_index host, const std::string& slice)> kill_service;
  };
  // The guests of this configuration are off from here on.
  guest_machines(kernel& k, const config::cluster& c, means can);

  // True of each machine that is no guest.
  [[nodiscard]] bool may_have_power(machine_index m) const;

private:
  struct guest {
    std::string slice;
    std::set<machine_index> hosts;
  };
  void see(const truth_event& event);
  void follow_its_service(machine_index m);
  void end_its_service(machine_index m);

  kernel& kernel_;
  means can_;
  std::map<machine_index, guest> guests_;
};

} // namespace troupe::sim
