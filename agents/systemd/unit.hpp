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
inline constexpr const char* order_drop_in_name = "zz-troupe-order.conf"; // see shutdown_order.hpp
inline constexpr const char* gate_drop_in_name = "zz-troupe-gate.conf";   // see gate.hpp
inline constexpr const char* stop_drop_in_name = "zz-troupe-stop.conf";   // overrides RefuseManualStop= during a stop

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
  bool never_killed = false;             // its stop has no limit, or one of a day or more
  std::vector<std::string> parts{};      // units that stop with it: its PartOf=, and those that are bound to it
  std::vector<std::string> needed_by{};  // units that require it, which systemd stops with it as well
  std::string group{};                   // its cgroup; empty: it has no processes
  bool lacks_drop_in = false;            // systemd has not loaded `drop_in_name` for it
  std::string invocation{};              // changes each time the unit is started
  std::string id{};                      // its real name, if it was asked for by an alias
  bool ordered = false;                  // it has one of Troupe's drop-ins, so it stops after the daemon
  bool is_oneshot = false;
  bool was_started = false;             // it passed its conditions when it was last started
  std::string started_at{};             // a date that journalctl accepts
  std::vector<std::string> wanted_by{}; // these four are systemd's properties of the same names
  std::vector<std::string> triggered_by{};
  std::vector<std::string> upheld_by{};
  std::vector<std::string> after{};
  std::vector<std::string> triggered{}; // Triggers=
  std::vector<std::string> part_of{};
  std::vector<std::string> pulled_in{}; // Wants=, Requires=, BindsTo= and Upholds=
  std::vector<std::string> names{};     // its real name and its aliases
  bool refuses_stop = false;
  bool stops_when_unneeded = false;
  bool remains_after_exit = false;
  bool is_gated = false;               // systemd has loaded `gate_drop_in_name` for it
  std::vector<std::string> bound_by{}; // these are also among `parts`
  std::vector<std::string> needs{};    // Requires= and BindsTo=
  std::string type{};                  // of a service, or the filesystem of a mount
  std::string fragment{};              // its unit file
  std::string source{};                // the file from which a generator has made it
  duration time_limit{};               // the longest of the timeouts that were asked for; see `unlimited_time`
  std::vector<std::string> start_commands{};
  bool has_stop_command = false;
};

// Arguments of `show`. The output of a program is limited, so a stop, which may ask about many units, asks for less.
inline constexpr const char* asked_properties =
    "--property=Id,LoadState,ActiveState,SubState,Result,ExecMainStatus,Job,KillMode,ControlGroup,NeedDaemonReload,"
    "ConsistsOf,BoundBy,RequiredBy,TriggeredBy,Triggers,PartOf,RefuseManualStop";
inline constexpr const char* health_properties =
    "--property=UnitFileState,DropInPaths,InvocationID,Type,ConditionResult,InactiveExitTimestamp,WantedBy,After,"
    "Requires,BindsTo";
inline constexpr const char* setting_properties =
    "--property=Names,UnitFileState,TimeoutStopUSec,TimeoutUSec,SendSIGKILL";
// TimeoutUSec is the limit of a mount, socket or swap.
inline constexpr const char* start_limit_properties = "--property=TimeoutStartUSec,TimeoutUSec";
inline constexpr const char* stop_limit_properties = "--property=TimeoutStopUSec,TimeoutUSec";
inline constexpr duration unlimited_time = std::chrono::hours{1}; // what `infinity` counts as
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

bool is_enabled(const unit_state& s); // systemd starts it at boot
bool lists(const std::vector<std::string>& units, std::string_view unit);

// For people: "failed (exit-code 3)", "deactivating (stop-sigterm)".
std::string text_of(const unit_state& s);

std::string failure_cause(const unit_state& s); // of a failed unit: "exit code 3", "timeout"

} // namespace troupe::agents::systemd
