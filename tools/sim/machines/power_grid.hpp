// The sockets that machines hang on, and the fence devices that switch them. Out of band: a device reaches its target
// whatever the network does. What powering a machine means is the world's business, hence the two functions.
//
// Agents speak the fence-agents protocol: key=value lines on standard input (action, plug or port or nodename), exit
// code 0 for done, 1 for not; status is 0 for on and 2 for off. Their own read-back is honest: off and reboot end with
// 0 only when the power is really gone.
//
// A machine may have several supplies, each on a device of its own: `supply` and `supplies` among a device's parameters
// say which one it switches, and of how many. It is off when all are; each device tells of its own.
#pragma once

#include "agents/processes.hpp"
#include "tools/sim/kernel.hpp"

#include <map>
#include <set>

namespace troupe::sim {

inline constexpr duration fence_takes = std::chrono::milliseconds{300};
inline constexpr std::string_view outlet_prefix = "outlet-"; // a plug is a node's name, with or without this

struct program_run { // what a simulated program will do
  duration takes{};
  int status = 0;
  bool hangs = false;            // never ends by itself
  bool stuck = false;            // and not by KILL either
  std::string output{};          // on standard output
  std::function<void()> works{}; // its effect on the world, half way through; may be empty
  std::function<int()> answer{}; // the exit code, found at the end; empty: `status`
  int launch_error = 0;          // errno, if the program exists and cannot be started
  std::function<std::string()> prints{}; // more output, known after `answer`
};

class power_grid {
public:
  power_grid(kernel& k, std::function<void(machine_index, truth_detail why)> off, std::function<void(machine_index)> on)
    : kernel_(k)
    , off_(std::move(off))
    , on_(std::move(on)) {}

  // What this call of a fence agent will do.
  program_run plan(const agents::command& call, machine_index asked_by);
  void restored(machine_index target) { cut_.erase(target); } // somebody has switched everything on

private:
  struct outlet { // of a machine: one of its supplies
    machine_index machine;
    std::uint32_t supply = 1, supplies = 1;
  };
  void switch_off(const outlet& at, bool on_again);
  void switch_on(const outlet& at);
  [[nodiscard]] bool has_power(const outlet& at) const;

  kernel& kernel_;
  std::map<machine_index, std::set<std::uint32_t>> cut_; // supplies that are switched off
  std::set<machine_index> keys_;                         // on the shared disks (disk_array.hpp)
  std::function<void(machine_index, truth_detail)> off_;
  std::function<void(machine_index)> on_;
};

// "key=value" lines; a later one wins; blank lines and comments are skipped.
std::map<std::string, std::string> fence_arguments(std::string_view input);
// Whom they name; empty: nobody.
std::string plug_of(const std::map<std::string, std::string>& arguments);

} // namespace troupe::sim
