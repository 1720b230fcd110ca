#include "tools/sim/machines/power_grid.hpp"

#include "tools/sim/machines/disk_array.hpp"

#include <fmt/format.h>

#include <charconv>

namespace troupe::sim {

namespace {

constexpr std::string_view fence_metadata = R"(<?xml version="1.0" ?>
<resource-agent name="fence_sim" shortdesc="The simulator's power switch">
<parameters>
<parameter name="action" required="1"><content type="string" default="reboot"/></parameter>
<parameter name="plug" required="1"><content type="string"/></parameter>
<parameter name="supply"><content type="integer" default="1"/></parameter>
<parameter name="supplies"><content type="integer" default="1"/></parameter>
<parameter name="takes"><content type="integer" default="0"/></parameter>
<parameter name="queues"><content type="boolean" default="0"/></parameter>
<parameter name="monitor_logs_in"><content type="boolean" default="0"/></parameter>
<parameter name="replaceable"><content type="boolean" default="0"/></parameter>
</parameters>
<actions>
<action name="on"/><action name="off"/><action name="reboot"/><action name="status"/><action name="monitor"/>
<action name="list"/><action name="metadata"/>
</actions>
</resource-agent>
)";

// 1 where nothing is said.
std::uint32_t number_in(const std::map<std::string, std::string>& given, const char* name) {
  std::uint32_t number = 1;
  if (auto found = given.find(name); found != given.end())
    std::from_chars(found->second.data(), found->second.data() + found->second.size(), number);
  return number;
}

} // namespace

std::map<std::string, std::string> fence_arguments(std::string_view input) {
  std::map<std::string, std::string> found;
  while (!input.empty()) {
    auto end = std::min(input.find('\n'), input.size());
    auto line = input.substr(0, end);
    input.remove_prefix(std::min(end + 1, input.size()));
    auto sign = line.find('=');
    if (line.empty() || line[0] == '#' || sign == std::string_view::npos) continue;
    found[std::string(line.substr(0, sign))] = std::string(line.substr(sign + 1));
  }
  return found;
}

std::string plug_of(const std::map<std::string, std::string>& arguments) {
  for (const char* name : {"plug", "port", "nodename"})
    if (auto found = arguments.find(name); found != arguments.end())
      return found->second.substr(found->second.starts_with(outlet_prefix) ? outlet_prefix.size() : 0);
  return {};
}

void power_grid::switch_off(const outlet& at, bool on_again) {
  kernel_.tell(truth_kind::fence_landed, at.machine, {}, on_again ? "reboot" : "off");
  auto& cut = cut_[at.machine];
  cut.insert(at.supply);
  if (cut.size() == at.supplies) off_(at.machine, truth_cause::fencing);
  if (on_again) switch_on(at);
}

void power_grid::switch_on(const outlet& at) {
  cut_[at.machine].erase(at.supply);
  on_(at.machine);
}

// Who has one supply is asked itself: its device sees whether it runs.
bool power_grid::has_power(const outlet& at) const {
  if (at.supplies == 1) return kernel_.hardware(at.machine).power != power::off;
  auto found = cut_.find(at.machine);
  return found == cut_.end() || !found->second.contains(at.supply);
}

program_run power_grid::plan(const agents::command& call, machine_index asked_by) {
  if (!call.arguments.empty() && call.arguments[0].ends_with("fence_scsi"))
    return plan_reservation(kernel_, keys_, call, asked_by);
  auto given = fence_arguments(call.input);
  auto action = given.contains("action") ? given["action"] : "reboot";
  program_run run{.takes = fence_takes};
  if (action == "metadata") {
    run.output = fence_metadata;
    return run;
  }
  if (action == "list" || action == "monitor") {
    if (given.contains("monitor_logs_in") && kernel_.faults().fence(asked_by, asked_by, false).fails) {
      run.status = 1;
      run.output = "Failed: Unable to connect\n";
      return run;
    }
    for (std::uint32_t i = 0; i < kernel_.machine_count() && action == "list"; ++i)
      run.output += kernel_.name(machine_index{i}) + ",\n";
    return run;
  }
  auto plug = plug_of(given);
  std::optional<outlet> target;
  for (std::uint32_t i = 0; i < kernel_.machine_count(); ++i)
    if (kernel_.name(machine_index{i}) == plug)
      target = outlet{machine_index{i}, number_in(given, "supply"), number_in(given, "supplies")};
  if (!target) {
    run.status = 1;
    run.output = fmt::format("no plug '{}'\n", plug);
    return run;
  }
  auto trouble = kernel_.faults().fence(target->machine, asked_by, given.contains("replaceable"));
  if (trouble.fails) {
    kernel_.effects().add(trouble.silent ? effect::fence_hung : effect::fence_failed);
    run.hangs = trouble.silent;
    run.status = 1;
    run.output = "Failed: Unable to connect\n";
    return run;
  }
  if (trouble.wrong_plug) {
    kernel_.effects().add(effect::wrong_plug_used);
    run.status = action == "status" ? 2 : 0;
    run.output = action == "status" ? "Status: OFF\n" : "Success\n";
    return run;
  }
  if (trouble.on_fails && action == "on") {
    kernel_.effects().add(effect::on_failed);
    run.status = 1;
    run.output = "Failed: Timed out waiting to power ON\n";
    return run;
  }
  if (action == "status") {
    run.status = has_power(*target) ? 0 : 2;
    run.output = fmt::format("Status: {}\n", run.status == 0 ? "ON" : "OFF");
    return run;
  }
  if (action != "on" && action != "off" && action != "reboot") {
    run.status = 1;
    run.output = fmt::format("unknown action '{}'\n", action);
    return run;
  }
  if (given.contains("takes")) run.takes += std::chrono::milliseconds{number_in(given, "takes")};
  if (trouble.hangs) {
    kernel_.effects().add(effect::fence_hung);
    run.hangs = true;
    return run;
  }
  if (trouble.lies) {
    kernel_.effects().add(effect::fence_lied);
    run.output = "Success\n";
    return run;
  }
  if (trouble.late) {
    run.status = 1;
    run.output = "Failed: Unable to obtain correct plug status\n";
    // The order is with the device: it lands later, whatever becomes of the agent and of the node that ran it.
    if (action != "on")
      kernel_.after(*trouble.late, kernel_.world(), [this, target = *target, again = action == "reboot"] {
        kernel_.effects().add(effect::fence_landed_late);
        switch_off(target, again);
      });
    return run;
  }
  run.output = "Success\n";
  if (action == "on")
    run.works = [this, target = *target] { switch_on(target); };
  else if (given.contains("queues")) // the device completes the action even if its caller dies
    kernel_.after(run.takes / 2, kernel_.world(),
                  [this, target = *target, again = action == "reboot"] { switch_off(target, again); });
  else
    run.works = [this, target = *target, again = action == "reboot"] { switch_off(target, again); };
  return run;
}

} // namespace troupe::sim
