// The truth: what really happened in the world, whatever the nodes believe. Observers read it as it is written; it is
// also what a story of a failed seed consists of.
#pragma once

#include "tools/sim/event_queue.hpp"

#include <functional>
#include <string>
#include <string_view>
#include <vector>

namespace troupe::sim {

enum class truth_kind : std::uint8_t {
  power_on,    // the machine begins to boot
  power_off,   // detail: why
  daemon_up,   // a new life of the daemon
  daemon_down, // detail: why
  paused,
  resumed,
  service_started, // from here on the service of this slice runs on this machine
  service_stopped,
  promoted,
  demoted,
  started_unseen, // by its system, and late: service_started is told when an agent first sees it, as nobody could know
                  // before
  check_broken,   // the service runs on, and fails its health check until it stops
  reloaded,       // detail: the new parameters
  fence_landed,   // a device acted upon this machine; detail: what it did
  let_in,         // this machine's key is put on the shared disks
  shut_out,       // it is taken away
  patch_began,    // the command of a rolling update
  patch_done,     // it has done all of its work
  announced,      // this machine has told its neighbours of an address that it serves
  fault_began,    // of the world: machine is the first
  fault_ended,
};
std::string_view name_of(truth_kind kind);

// The causes that judges distinguish.
enum class truth_cause : std::uint8_t {
  other,
  power_off,    // a service or a daemon ends with its machine
  crash,        // a service dies
  by_hand,      // an operator stops a service
  by_itself,    // a primary loses its role
  system_start, // a service starts without the cluster, and with unknown parameters
  left,         // a daemon exits on request
  shutdown,     // a machine powers itself off
  watchdog,
  fencing,
  clock_stops, // a pause also stops the machine's clock
  gate_closed, // an address is still on its interface, and is no longer served
  address_removed, // by another program
};
std::string_view name_of(truth_cause cause);

// A cause for the judges, or a text for the trace.
struct truth_detail {
  truth_detail() = default;
  truth_detail(truth_cause why)
    : cause(why)
    , text(name_of(why)) {}
  truth_detail(std::string words)
    : text(std::move(words)) {}
  truth_detail(const char* words)
    : text(words) {}

  truth_cause cause = truth_cause::other;
  std::string text;
};

struct truth_event {
  instant at;
  truth_kind kind{};
  machine_index machine;
  std::uint32_t boot = 0; // how often this machine has booted: a service belongs to one boot
  std::string slice;      // of services
  std::string detail;     // for the trace; of a start or a reload, the parameters
  truth_cause cause = truth_cause::other;
};

inline constexpr std::size_t max_truth_events = 1'000'000; // a run of days; more is a runaway node

class truth_log {
public:
  using reader = std::function<void(const truth_event&)>;

  void subscribe(reader r) { readers_.push_back(std::move(r)); }
  void add(truth_event event);
  [[nodiscard]] const std::vector<truth_event>& events() const { return events_; }

private:
  std::vector<truth_event> events_;
  std::vector<reader> readers_;
};

} // namespace troupe::sim
