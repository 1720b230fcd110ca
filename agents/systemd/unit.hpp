// What `systemctl show` says of a unit, and what that means for whoever watches it. Pure.
//
// A unit is on its way while it is activating or deactivating and while a job waits for it: what it will be is not
// known yet, and nobody has failed. (systemctl(1); org.freedesktop.systemd1(5), "Unit Objects".)
#pragma once

#include "messages/types/time.hpp"

#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace troupe::agents::systemd {

// "haproxy" is haproxy.service, as for systemctl; "x.socket" and "x.service" are what they say.
std::string unit_name(std::string_view type);

inline constexpr const char* drop_in_name = "zz-troupe.conf"; // read last, after what `systemctl edit` writes

struct unit_state {
  std::string load;                      // "loaded", "not-found"
  std::string active;                    // "active", "failed"; empty: systemd did not say
  std::string sub;                       // the unit type's own: "running", "auto-restart"
  std::string enabled;                   // "enabled": systemd starts it at boot
  std::string result;                    // why it failed: "exit-code", "timeout"
  std::string status;                    // of the program: an exit code or a signal's number
  bool job = false;                      // one waits or runs
  bool processes = false;                // some live on that its KillMode does not spare
  bool outdated = false;                 // its files have changed since systemd read them
  std::optional<duration> stop_within{}; // then systemd kills it
  std::vector<std::string> parts{};      // units that stop with it: its PartOf=, and those that are bound to it
  std::vector<std::string> needed_by{};  // units that require it, which systemd stops with it as well
  std::string group{};                   // its cgroup; empty: it has no processes
  bool lacks_drop_in = false;            // systemd has not loaded `drop_in_name` for it
  std::string invocation{};              // changes each time the unit is started
};

// The arguments by which `show` says all that read_state() wants to know.
inline constexpr const char* asked_properties =
    "--property=LoadState,ActiveState,SubState,UnitFileState,Result,ExecMainStatus,Job,KillMode,ControlGroup,"
    "NeedDaemonReload,TimeoutStopUSec,ConsistsOf,BoundBy,RequiredBy,DropInPaths,InvocationID";
unit_state read_state(std::string_view shown);               // of one unit
std::vector<unit_state> read_states(std::string_view shown); // of several, in the order in which they were named

// A target or a slice: nothing runs in it, and nothing comes of it.
bool holds_others(std::string_view unit);
// A socket, a timer or a path: nothing runs in it, but it may start what does.
bool starts_others(std::string_view unit);

enum class found {
  running, // also while it reloads
  on_its_way,
  stopped, // systemd says so, no job waits, and no process is left
  failed,  // as stopped, or about to be restarted by systemd itself
  unknown, // nothing that can be told: it may run
};
found what_is(const unit_state& s);
// Nothing of it runs, and systemd will not start it again by itself. Also what has failed.
bool is_down(const unit_state& s);

// For people: "failed (exit-code 3)", "deactivating (stop-sigterm)".
std::string text_of(const unit_state& s);

std::string failure_cause(const unit_state& s); // of a failed unit: "exit code 3", "timeout"

} // namespace troupe::agents::systemd
