// What the simulated programs do: the other half of process_table.
#include "tools/sim/machines/process_table.hpp"

#include "messages/types/assert.hpp"
#include "tools/sim/machines/replicating_agent.hpp"
#include "tools/sim/machines/sbd_disk.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <charconv>
#include <memory>

namespace troupe::sim {

using namespace agents;

namespace {

constexpr std::string_view sbd_agent = "troupe-fence-sbd";
constexpr std::string_view ocf_root = "/usr/lib/ocf/resource.d/";
constexpr std::string_view ocf_metadata = R"(<?xml version="1.0"?>
<resource-agent name="sim" version="1.1">
<version>1.1</version>
<parameters/>
<actions>
<action name="start" timeout="20s"/><action name="stop" timeout="20s"/>
<action name="monitor" timeout="20s" interval="10s" depth="0"/>
<action name="promote" timeout="20s"/><action name="demote" timeout="20s"/>
<action name="meta-data" timeout="5s"/><action name="validate-all" timeout="5s"/>
</actions>
</resource-agent>
)";

struct usual {
  std::string_view action;
  std::int64_t least_ms;
  std::uint64_t spread_ms;
  std::int64_t share; // of the time that a start takes, in percent
};
constexpr std::array usual_times{usual{"start", 50, 200, 100},     usual{"stop", 40, 120, 50},
                                 usual{"promote", 40, 100, 30},    usual{"demote", 40, 100, 30},
                                 usual{"migrate_to", 40, 400, 50}, usual{"migrate_from", 40, 100, 30},
                                 usual{"notify", 20, 300, 10},     usual{"monitor", 10, 20, 2},
                                 usual{"position", 20, 100, 10}};

duration longer(const command& call, std::int64_t share) {
  auto found = call.environment.find("OCF_RESKEY_takes");
  std::int64_t ms = 0;
  if (found != call.environment.end())
    std::from_chars(found->second.data(), found->second.data() + found->second.size(), ms);
  return std::chrono::milliseconds{ms * share / 100};
}

bool is_health_check(std::string_view program) {
  return program == check_program || program == "/usr/bin/curl" || program == "/bin/bash";
}

std::string_view file_of(std::string_view path) {
  return path.substr(path.rfind('/') + 1);
}

} // namespace

program_run process_table::plan(const scope_name& scope, const command& call) {
  std::string_view path = call.arguments.empty() ? std::string_view{} : std::string_view{call.arguments[0]};
  if (path.starts_with(ocf_root) || file_of(path).starts_with("fence_") || path == alert_program || path == check_program)
    TROUPE_ASSERT(std::ranges::includes(call.environment, variables_), "a program lacks the variables of its node");
  if (file_of(path).starts_with("fence_")) return grid_.plan(call, machine_);
  if (sbd_ != nullptr && file_of(path) == sbd_agent) return sbd_->plan(call, machine_);
  if (path == alert_program) // in vain now and then: it is called again
    return {.takes = std::chrono::milliseconds{20 + static_cast<std::int64_t>(random_.below(200))},
            .status = random_.below(16) == 0 ? 1 : 0};
  if (kernel_.faults().agent(machine_, scope.slice, {}).not_launched) {
    kernel_.effects().add(effect::launch_failed);
    return {.launch_error = random_.below(2) == 0 ? ENOSPC : EAGAIN};
  }
  if (path == hook_program)
    return {.takes = std::chrono::milliseconds{random_.below(8) == 0 ? 5000 : 20}, .status = random_.below(8) == 0 ? 1 : 0};
  if (path == drill_program && call.arguments.size() == 4)
    return {.takes = std::chrono::milliseconds{20}, .status = call.arguments[2] == call.arguments[3] ? 1 : 0};
  // curl reads its URL from standard input.
  if (is_health_check(path) && (call.arguments.back().ends_with(tracked_port) || call.input.find(tracked_port) != std::string::npos))
    return {.takes = std::chrono::milliseconds{20}, .answer = [this] { return passes_track() ? 0 : 1; }};
  if (is_health_check(path))
    return {.takes = std::chrono::milliseconds{20},
            .answer = [this, slice = scope.slice] { return passes_check(slice) ? 0 : 1; }};
  if (!path.starts_with(ocf_root) || call.arguments.size() < 2) return {.status = -1};
  const auto& action = call.arguments[1];
  if (kernel_.faults().agent(machine_, scope.slice, action).missing) {
    kernel_.effects().add(effect::agent_was_missing);
    return {.status = -1};
  }
  auto run = plan_service(scope.slice, call);
  const bool replicates = databases_ != nullptr && calls_replicating_agent(call);
  if (replicates) add_replication(run, kernel_, *databases_, machine_, scope.slice, call);
  trouble(run, scope.slice, action);
  // No rule keeps the data of an agent that reports a wrong role.
  if (replicates && action == "monitor" && !run.answer) run.status = 1;
  return run;
}

call_summary about_call(const command& call) {
  if (call.arguments.empty()) return {};
  if (is_health_check(call.arguments[0])) return {std::string(checks), {}, {}};
  auto meta = [&](const char* name) {
    auto found = call.environment.find(name);
    return found == call.environment.end() ? std::string{} : found->second;
  };
  if (call.arguments[0] == alert_program) {
    bool in_log = !meta("CRM_alert_event").starts_with("quorum-");
    return {std::string(tells), meta("CRM_alert_recipient"), in_log ? meta("CRM_alert_node_sequence") : ""};
  }
  if (!file_of(call.arguments[0]).starts_with("fence_") && file_of(call.arguments[0]) != sbd_agent) {
    call_summary about{call.arguments.size() > 1 ? call.arguments[1] : std::string{}, {}, {}};
    if (about.action == "notify")
      about.notice = meta("OCF_RESKEY_CRM_meta_notify_type") + "-" + meta("OCF_RESKEY_CRM_meta_notify_operation");
    return about;
  }
  auto given = fence_arguments(call.input);
  auto action = given.contains("action") ? given["action"] : "reboot";
  return {action, plug_of(given), {}};
}

static config::parameters parameters_of(const command& call) {
  static constexpr std::string_view prefix = "OCF_RESKEY_";
  config::parameters given;
  for (const auto& [name, value] : call.environment)
    if (name.starts_with(prefix) && name.find("CRM_meta") == std::string::npos && name != "OCF_RESKEY_crm_feature_set")
      given[name.substr(prefix.size())] = value;
  return given;
}

std::string parameter_text(const config::parameters& given) {
  std::string text;
  for (const auto& [name, value] : given) text += fmt::format("{}{}={}", text.empty() ? "" : " ", name, value);
  return text;
}

bool process_table::passes_check(const std::string& slice) {
  auto found = services_.find(slice);
  if (found == services_.end() || found->second.broken || kernel_.now() < found->second.warm_from) return false;
  if (found->second.needs.empty() || runs_anywhere_(found->second.needs)) return true;
  kernel_.effects().add(effect::check_waited);
  return false;
}

bool process_table::passes_track() {
  if (!kernel_.faults().tracked_service_fails(machine_)) return true;
  kernel_.effects().add(effect::track_failed);
  return false;
}

program_run process_table::plan_service(const std::string& slice, const command& call) {
  const auto& action = call.arguments[1];
  program_run run{.takes = std::chrono::milliseconds{5}};
  for (const auto& u : usual_times)
    if (u.action == action)
      run.takes = std::chrono::milliseconds{u.least_ms + static_cast<std::int64_t>(random_.below(u.spread_ms))} +
                  longer(call, u.share);
  if (action == "meta-data") {
    run.output = ocf_metadata;
  } else if (action == "monitor") {
    run.answer = [this, slice] { return monitor(slice); };
  } else if (table_of_ && action == "migrate_to") {
    plan_landing(run, slice, call);
  } else if (table_of_ && action == "migrate_from") {
    run.answer = [this, slice] { return services_.contains(slice) ? ocf_success : 1; };
  } else if (action == "migrate_to" || action == "migrate_from") { // it is put to sleep, and wakes up there
    run.works = [this, slice, does = action == "migrate_to" ? "stop" : "start", given = parameters_of(call)] {
      act(slice, does, given);
    };
  } else if (action == "start" || action == "stop" || action == "promote" || action == "demote" ||
             action == "reload-agent") {
    run.works = [this, slice, action, given = parameters_of(call)] { act(slice, action, given); };
    if (action == "promote" || action == "demote")
      run.answer = [this, slice] { return services_.contains(slice) ? ocf_success : ocf_not_running; };
  } else if (action != "validate-all" && action != "notify") {
    run.status = ocf_unimplemented;
  }
  return run;
}

// The transfer does not survive a reboot of the target.
void process_table::plan_landing(program_run& run, const std::string& slice, const command& call) {
  auto target = kernel_.find(node_name{call.environment.at("OCF_RESKEY_CRM_meta_migrate_target")});
  auto landed = std::make_shared<bool>(false);
  run.works = [this, slice, target, landed, boot = kernel_.hardware(target).boot, given = parameters_of(call)] {
    const auto& there = kernel_.hardware(target);
    *landed = services_.contains(slice) && there.power == power::on && there.boot == boot && !there.paused;
    if (!*landed) return;
    act(slice, "stop", given);
    table_of_(target).act(slice, "start", given);
  };
  run.answer = [landed] { return *landed ? ocf_success : 1; };
}

int process_table::monitor(const std::string& slice) {
  if (unseen_.erase(slice) > 0) start_by_itself(slice);
  auto found = services_.find(slice);
  if (found == services_.end()) return ocf_not_running;
  return found->second.promoted ? ocf_running_promoted : ocf_success;
}

void process_table::act(const std::string& slice, const std::string& action, const config::parameters& given) {
  auto parameters = parameter_text(given);
  unseen_.erase(slice); // a start makes it the cluster's own
  auto found = services_.find(slice);
  auto warm_from = kernel_.now() + std::chrono::milliseconds{given.contains("warms") ? std::stoll(given.at("warms")) : 0};
  if (action == "start") {
    if (found != services_.end()) return;
    auto& started = services_[slice] = {false, parameters};
    started.warm_from = warm_from;
    if (given.contains("needs")) started.needs = given.at("needs");
    kernel_.tell(truth_kind::service_started, machine_, slice, parameters);
  } else if (action == "stop") {
    stop_service(slice, "stop");
  } else if (action == "reload-agent") {
    if (found == services_.end()) return;
    found->second.parameters = parameters;
    found->second.warm_from = warm_from;
    kernel_.effects().add(effect::reloaded);
    kernel_.tell(truth_kind::reloaded, machine_, slice, parameters);
  } else if (found != services_.end() && found->second.promoted != (action == "promote")) {
    found->second.promoted = action == "promote";
    kernel_.tell(found->second.promoted ? truth_kind::promoted : truth_kind::demoted, machine_, slice);
  }
}

void process_table::stop_service(const std::string& slice, truth_detail why) {
  if (services_.erase(slice) == 0) return;
  kernel_.tell(truth_kind::service_stopped, machine_, slice, std::move(why));
  auto heard = watched_.extract(slice);
  if (!heard.empty()) kernel_.after(end_is_heard, kernel_.life_of(machine_), std::move(heard.mapped()));
}

void process_table::trouble(program_run& run, const std::string& slice, const std::string& action) {
  auto trouble = kernel_.faults().agent(machine_, slice, action);
  auto& effects = kernel_.effects();
  if (trouble.slower != duration{}) {
    effects.add(effect::agent_was_slow);
    run.takes += trouble.slower;
  }
  if (trouble.leaves && run.works) {
    effects.add(effect::stop_left_processes);
    run.works = {};
  }
  if (trouble.fails) {
    effects.add(effect::agent_failed);
    run.status = static_cast<int>(*trouble.fails);
    run.answer = {};
    if (random_.below(2) == 0) run.works = {};
  }
  if (trouble.hangs || trouble.stuck) {
    effects.add(trouble.stuck ? effect::agent_stuck : effect::agent_hung);
    run.hangs = true;
    run.stuck = trouble.stuck;
  }
}

} // namespace troupe::sim
