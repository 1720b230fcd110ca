// A cluster on shared disks (`--also storage`): a device that shuts nodes out of them, resources that take its word,
// and somebody who reboots a node that `status` calls shut out.
#pragma once

#include "actors/node/node_main.hpp"
#include "tools/sim/kernel.hpp"

#include <functional>
#include <map>

namespace troupe::sim {

// Before the power switches, beside the first of them, or after all.
void rest_on_storage(config::cluster& c, random_source random, bool on_first_level = false);

class storage_keeper {
public:
  // While there are faults he takes his time, so that what was left on such a node lives on beside its successor.
  storage_keeper(kernel& k, instant calm_from, std::function<void(machine_index)> reboot);
  void applied(const node::applied_command& what);

private:
  void look();

  kernel& kernel_;
  instant calm_from_;
  std::function<void(machine_index)> reboot_;
  log_index newest_;
  struct shut_out {
    instant since;
    std::uint32_t boot = 0;
  };
  std::map<machine_index, shut_out> out_;
};

} // namespace troupe::sim
