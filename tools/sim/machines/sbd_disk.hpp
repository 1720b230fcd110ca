// A shared SBD disk, the sbd daemons that read it, and the fence agent that writes to it (tools/fence_sbd).
//
// sbd clears its slot when its machine boots, and resets the machine when it finds a message there. If the machine is
// paused, the watchdog of sbd does that. On a machine without sbd, a message has no effect.
#pragma once

#include "messages/config/config.hpp"
#include "tools/sim/machines/power_grid.hpp"
#include "tools/sim/scenarios/scenario.hpp"

namespace troupe::sim {

class sbd_disk {
public:
  struct flaws {
    bool missing_on_n1 = false;      // nobody has started sbd there
    bool skips_daemon_check = false; // a planted bug: the agent's monitor succeeds without sbd
  };
  sbd_disk(kernel& k, std::function<void(machine_index)> reset, flaws with);

  program_run plan(const agents::command& call, machine_index asked_by);

private:
  [[nodiscard]] bool runs_sbd(machine_index m) const;
  void write_message(machine_index target);
  program_run read_status(machine_index target);

  kernel& kernel_;
  std::function<void(machine_index)> reset_;
  flaws flaws_;
  std::map<machine_index, instant> messages_;         // with the time of writing
  std::map<machine_index, std::uint32_t> started_in_; // the boot in which sbd was last started
};

// Replaces all fence devices with one SBD device.
void fence_by_sbd(config::cluster& c);
// SBD is a proof by time, so no pause of the plan stops a clock.
void draw_sbd(scenario& s, random_source& random);
// n1 runs no sbd, and its trouped is down for long enough to be fenced.
void draw_sbd_missing(scenario& s, random_source& random);

} // namespace troupe::sim
