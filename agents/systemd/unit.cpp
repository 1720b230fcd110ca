#include "agents/systemd/unit.hpp"

#include "agents/action_time.hpp"
#include "messages/types/text.hpp"

#include <algorithm>
#include <array>
#include <cstring>

namespace troupe::agents::systemd {

namespace unit_detail {

constexpr std::array<std::string_view, 11> types{".service", ".socket", ".target", ".timer",  ".mount",    ".path",
                                                 ".slice",   ".scope",  ".swap",   ".device", ".automount"};

// "1min 30.500000s"; none: "infinity", and what is longer than a time-out.
std::optional<duration> read_span(std::string_view text) {
  const auto span = parse_action_time(text);
  return span < std::chrono::days{1} ? span : std::nullopt;
}

// In a list, systemctl puts a name with a backslash in double quotes, and doubles the backslash.
std::string unquoted(std::string_view name) {
  if (name.size() < 2 || name.front() != '"') return std::string(name);
  std::string out;
  for (std::size_t i = 1; i + 1 < name.size(); ++i) out += name[name[i] == '\\' ? ++i : i];
  return out;
}

void add_names(std::vector<std::string>& to, std::string_view listed) {
  for (auto name : split_fields(listed, " "))
    if (!name.empty()) to.push_back(unquoted(name));
}

void take_relation(unit_state& into, std::string_view key, std::string_view value) {
  if (key == "ConsistsOf" || key == "BoundBy") add_names(into.parts, value);
  if (key == "BoundBy") add_names(into.bound_by, value);
  if (key == "Requires" || key == "BindsTo") add_names(into.needs, value);
  if (key == "RequiredBy") add_names(into.needed_by, value);
  if (key == "WantedBy") add_names(into.wanted_by, value);
  if (key == "TriggeredBy") add_names(into.triggered_by, value);
  if (key == "Triggers") add_names(into.triggered, value);
  if (key == "UpheldBy") add_names(into.upheld_by, value);
  if (key == "After") add_names(into.after, value);
  if (key == "PartOf") add_names(into.part_of, value);
  if (key == "Wants" || key == "Requires" || key == "BindsTo" || key == "Upholds") add_names(into.pulled_in, value);
  if (key == "Names") add_names(into.names, value);
}

void take(unit_state& into, std::string_view key, std::string value, std::string& kill_mode) {
  take_relation(into, key, value);
  if (key == "TimeoutStopUSec" || key == "TimeoutUSec") { // the second is that of a mount, socket or swap
    into.stop_within = read_span(value);
    into.never_killed |= !into.stop_within;
  }
  if (key == "TimeoutStartUSec" || key == "TimeoutStopUSec" || key == "TimeoutUSec")
    into.time_limit = std::max(into.time_limit, read_span(value).value_or(unlimited_time));
  if (const auto at = value.find("argv[]="); key == "ExecStart" && at != std::string::npos)
    into.start_commands.push_back(value.substr(at + std::strlen("argv[]=")));
  if (key == "ExecStop" || key == "ExecStopPost") into.has_stop_command |= !value.empty();
  if (key == "SendSIGKILL") into.never_killed |= value == "no";
  if (key == "RefuseManualStop") into.refuses_stop = value == "yes";
  if (key == "StopWhenUnneeded") into.stops_when_unneeded = value == "yes";
  if (key == "RemainAfterExit") into.remains_after_exit = value == "yes";
  if (key == "Id") into.id = value;
  if (key == "Type") into.is_oneshot = value == "oneshot", into.type = value;
  if (key == "FragmentPath") into.fragment = value;
  if (key == "SourcePath") into.source = value;
  if (key == "ConditionResult") into.was_started = value == "yes";
  if (key == "InactiveExitTimestamp") into.started_at = value;
  if (key == "LoadState") into.load = std::move(value);
  if (key == "ActiveState") into.active = std::move(value);
  if (key == "SubState") into.sub = std::move(value);
  if (key == "UnitFileState") into.enabled = std::move(value);
  if (key == "Result") into.result = std::move(value);
  if (key == "ExecMainStatus") into.status = std::move(value);
  if (key == "Job") into.job = !value.empty() && value != "0";
  if (key == "ControlGroup") into.processes = !value.empty(), into.group = std::move(value); // freed when it is empty
  if (key == "KillMode") kill_mode = std::move(value);
  if (key == "DropInPaths") {
    into.lacks_drop_in = value.find(drop_in_name) == std::string::npos;
    into.is_gated = value.find(gate_drop_in_name) != std::string::npos;
    into.ordered = !into.lacks_drop_in || value.find(order_drop_in_name) != std::string::npos;
  }
  if (key == "InvocationID") into.invocation = value;
  if (key == "NeedDaemonReload") into.outdated = value == "yes";
}

} // namespace unit_detail

using namespace unit_detail;

std::string unit_name(std::string_view type) {
  bool complete = std::any_of(types.begin(), types.end(), [&](auto t) { return type.ends_with(t); });
  return std::string(type) + (complete ? "" : ".service");
}

unit_state read_state(std::string_view shown) {
  unit_state out;
  std::string kill_mode;
  for (auto line : split_fields(shown, "\n")) {
    auto equals = line.find('=');
    if (equals != std::string_view::npos)
      take(out, line.substr(0, equals), std::string(line.substr(equals + 1)), kill_mode);
  }
  // What is to outlive the unit by its author's will. Not so where nothing is killed (KillMode=none), or could not be:
  // then the service itself may be among it.
  if (kill_mode == "process" && out.result != "timeout") out.processes = false;
  return out;
}

std::vector<unit_state> read_states(std::string_view shown) {
  std::vector<unit_state> out;
  while (!shown.empty()) {
    auto one = shown.substr(0, shown.find("\n\n")); // a blank line between two
    shown.remove_prefix(std::min(one.size() + 2, shown.size()));
    out.push_back(read_state(one));
  }
  return out;
}

bool holds_others(std::string_view unit) {
  return unit.ends_with(".target") || unit.ends_with(".slice");
}

bool starts_others(std::string_view unit) {
  return unit.ends_with(".socket") || unit.ends_with(".timer") || unit.ends_with(".path") ||
         unit.ends_with(".automount");
}

bool is_down(const unit_state& s) {
  auto what = what_is(s);
  return what == found::stopped || (what == found::failed && s.active == "failed"); // else it is about to be restarted
}

bool is_enabled(const unit_state& s) {
  return s.enabled.starts_with("enabled");
}

bool lists(const std::vector<std::string>& units, std::string_view unit) {
  return std::ranges::find(units, unit) != units.end();
}

found what_is(const unit_state& s) {
  if (s.active == "active" || s.active == "reloading" || s.active == "refreshing") return found::running;
  if (s.sub.starts_with("auto-restart")) return found::failed;
  if (s.active == "activating" || s.active == "deactivating") return found::on_its_way;
  if (s.active != "inactive" && s.active != "failed") return found::unknown;
  if (s.job || s.processes) return found::on_its_way;
  return s.active == "failed" ? found::failed : found::stopped;
}

std::string failure_cause(const unit_state& s) {
  bool exited = s.result == "exit-code";
  if (!exited && s.result != "signal" && s.result != "core-dump") return s.result;
  // The status is that of the main process. It is 0 if another command of the unit failed, such as ExecStartPre.
  if (s.status.empty() || s.status == "0") return "a command of the unit failed";
  return (exited ? "exit code " : "signal ") + s.status;
}

std::string text_of(const unit_state& s) {
  if (what_is(s) == found::on_its_way && s.processes) return s.active + ", but still has processes";
  if (what_is(s) == found::on_its_way && s.job) return s.active + ", with a job pending";
  if (what_is(s) == found::stopped && s.load == "not-found") return "not known to systemd";
  if (what_is(s) == found::failed) return "in the failed state (" + failure_cause(s) + ")";
  return s.active + (s.sub.empty() || s.sub == s.active ? "" : " (" + s.sub + ")");
}

} // namespace troupe::agents::systemd
