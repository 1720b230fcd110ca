#include "tools/sim/machines/sbd_disk.hpp"

namespace troupe::sim {

namespace sbd_detail {

// Short, so that a machine is usually still booting when its death is proved.
constexpr duration resets_within = std::chrono::seconds{1};
constexpr duration msgwait = std::chrono::seconds{4};

constexpr std::string_view described = R"(<?xml version="1.0"?>
<resource-agent name="sbd" shortdesc="The simulator's SBD disk">
<parameters><parameter name="devices"/><parameter name="plug"/></parameters>
<actions><action name="on"/><action name="off"/><action name="status"/><action name="monitor"/></actions>
</resource-agent>
)";

} // namespace sbd_detail

sbd_disk::sbd_disk(kernel& k, std::function<void(machine_index)> reset, flaws with)
  : kernel_(k)
  , reset_(std::move(reset))
  , flaws_(with) {
  k.truth().subscribe([this](const truth_event& event) {
    if (event.kind != truth_kind::daemon_up || !runs_sbd(event.machine)) return;
    auto boot = kernel_.hardware(event.machine).boot;
    if (std::exchange(started_in_[event.machine], boot) != boot) messages_.erase(event.machine);
  });
}

bool sbd_disk::runs_sbd(machine_index m) const {
  return kernel_.hardware(m).power == power::on && !(flaws_.missing_on_n1 && m.value == 0);
}

void sbd_disk::write_message(machine_index target) {
  messages_.try_emplace(target, kernel_.now());
  kernel_.after(sbd_detail::resets_within, kernel_.world(), [this, target] {
    if (!messages_.contains(target) || !runs_sbd(target)) return;
    kernel_.tell(truth_kind::fence_landed, target, {}, "reboot");
    reset_(target);
  });
}

// If the message is cleared during msgwait, the call proves nothing.
program_run sbd_disk::read_status(machine_index target) {
  if (!messages_.contains(target)) return {.takes = fence_takes, .output = "Status: ON\n"};
  return {.takes = sbd_detail::msgwait, .output = "Status: OFF\n", .answer = [this, target, since = kernel_.now()] {
            auto message = messages_.find(target);
            return message != messages_.end() && message->second <= since ? 2 : 1;
          }};
}

program_run sbd_disk::plan(const agents::command& call, machine_index asked_by) {
  auto given = fence_arguments(call.input);
  const auto& action = given["action"];
  program_run run{.takes = fence_takes};
  if (action == "metadata") run.output = sbd_detail::described;
  if (action == "monitor" && given.contains("self") && !runs_sbd(asked_by) && !flaws_.skips_daemon_check)
    run.status = 1;
  if (action != "off" && action != "status") return run;
  auto target = kernel_.find(node_name{plug_of(given)});
  auto trouble = kernel_.faults().fence(target, asked_by, false);
  if (trouble.fails) return {.takes = fence_takes, .status = 1};
  if (action == "status") return read_status(target);
  run.hangs = trouble.hangs;
  if (!trouble.hangs && !trouble.lies) run.works = [this, target] { write_message(target); };
  return run;
}

void fence_by_sbd(config::cluster& c) {
  config::fence_device d;
  d.name = device_name{"disk"};
  d.agent = "sbd";
  d.params["devices"] = "/dev/shared";
  d.timeout = 2 * sbd_detail::msgwait;
  d.budget = 2 * d.timeout;
  for (const auto& n : c.nodes)
    if (!n.witness) d.targets.push_back(n.name);
  c.devices = {d};
}

void draw_sbd(scenario& s, random_source&) {
  for (auto& f : s.plan)
    if (auto* pause = std::get_if<faults::pause>(&f.what)) pause->clock_stops = false;
}

void draw_sbd_missing(scenario& s, random_source& random) {
  const auto& node = s.machines.front();
  duration at = std::chrono::seconds{20 + static_cast<std::int64_t>(random.below(20))};
  s.plan = {{{}, {}, faults::sbd_missing{{node}}}, {at, std::chrono::seconds{25}, faults::daemon_restart{node}}};
}

} // namespace troupe::sim
