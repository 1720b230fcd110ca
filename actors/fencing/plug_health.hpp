// Which targets of one fence device cannot be fenced. The agent's `monitor` does not notice a wrong plug, so checks
// also read the power state of each target. Pure.
//
// It takes two failed readings in a row to report a fault: the device may be busy with another node's session.
// A plug that is off needs evidence that its node runs. The log lists a node without power as online during boot-grace,
// and for as long as there is no quorum.
#pragma once

#include "agents/fence/protocol.hpp"

#include <map>
#include <optional>

namespace troupe::fencing {

inline constexpr std::size_t max_targets_per_check = 32;
inline constexpr duration reading_valid_for = std::chrono::minutes{30}; // repeated checks skip the healthy targets

using plug_faults = std::map<node_name, std::string>; // the cause, by target

struct plug_reading {
  node_name target;
  std::string plug;
  agents::fence::power_read power;
  bool has_status_line = true;
};

class plug_health {
public:
  void set_targets(const std::vector<node_name>& targets); // all are read again
  void set_online(const node_name& target, bool online);
  // No periodic reading ends the fault before `keep_until`. A test does, unless the plug `was_readable` during the
  // failure: then a reading says nothing about the cause.
  void fencing_failed(const node_name& target, std::string cause, instant keep_until, bool was_readable);
  void fencing_succeeded(const node_name& target);
  void doubt(const node_name& target); // its last good reading no longer counts
  // All plugs of one target. In a test, one failed reading is a fault.
  void record(instant now, const std::vector<plug_reading>& plugs, bool is_test);
  void blame_plug(const node_name& target); // it has no effect unless was_read_as_off()

  [[nodiscard]] std::vector<node_name> due(instant now) const; // the longest unread first
  [[nodiscard]] plug_faults faults() const;
  [[nodiscard]] bool was_read_as_off(const node_name& target) const; // by the last reading, while it was online
  [[nodiscard]] bool all_fail() const;
  [[nodiscard]] bool is_settled() const; // no fault, and every online target has a good reading
  [[nodiscard]] bool is_online(const node_name& target) const { return online_.contains(target); }

private:
  struct target_health {
    bool verified = false;  // a good reading while it was online
    bool suspect = false;   // the last reading failed
    bool reads_off = false; // the fault is a plug that is off
    std::string fault;
    std::optional<std::string> off_plug{}; // see was_read_as_off()
    instant read_at{}, keep_fault_until{};
    bool cannot_switch = false; // a power-off has failed although the plug could be read
  };
  std::map<node_name, target_health> targets_;
  std::set<node_name> online_;
};

} // namespace troupe::fencing
