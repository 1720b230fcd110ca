// Units that can start a resource's unit without the cluster: its sockets, timers, paths and automounts, and units
// that uphold it. The services that a target starts but does not stop escape the cluster too. `check`, `drill` and
// `status` report both by this one rule. Pure.
#pragma once

#include "agents/systemd/unit.hpp"

#include <cstdint>

namespace troupe::agents::systemd {

enum class trigger_risk : std::uint8_t {
  none,         // it is active at most while the unit is
  enabled,      // it becomes active at the next boot
  active,       // it is active while the unit is stopped
  upholds,      // it starts the unit again after each stop
  left_running, // the unit is a target that starts this service, and does not stop it
};

struct trigger {
  std::string name;
  trigger_risk risk{};
  bool operator==(const trigger&) const = default;
};

// The units to pass to judge_trigger().
std::vector<std::string> trigger_names(const unit_state& unit);
trigger judge_trigger(const unit_state& unit, const std::string& name, const unit_state& state);
// False for a harmless trigger that is PartOf= the unit: its author already expects both to stop together.
bool needs_warning(const unit_state& unit, const trigger& t);

std::string trigger_text(const trigger& t, const std::string& unit);
std::string trigger_remedy(const trigger& t, const std::string& unit); // an imperative in lower case

} // namespace troupe::agents::systemd
