// The gate: a drop-in below /run that lets systemd start a resource's unit only while the unit's marker exists. The
// program `unit-gate` in this directory writes the gates; operation.hpp writes and removes the markers. Pure.
//
// Rejected: a gate below /etc. With it, a mount from fstab ends the boot in emergency mode, and a stale file keeps a
// service down for ever. Rejected: a condition instead of the assertion. A skipped start counts as a success, so a
// service that requires a skipped mount would write to the empty directory.
#pragma once

#include "agents/processes.hpp"

#include <map>

namespace troupe::agents::systemd {

inline constexpr const char* gate_program_name = "unit-gate"; // beside the agent commands
inline constexpr const char* gate_list_name = "units";        // in the data directory

struct gate_files {
  std::string program; // empty: this daemon writes no gates
  std::string list;
};

// The units of all resources. True: the unit has a gate.
using gate_list = std::map<std::string, bool>;
command set_gates(const gate_files& files, const gate_list& units);

// `id` is the unit's real name.
command write_marker(const std::string& id);
command remove_marker(const std::string& id);
std::string marker_path(const std::string& id);

} // namespace troupe::agents::systemd
