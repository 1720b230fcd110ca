#include "tools/sim/machines/disk_array.hpp"

namespace troupe::sim {

namespace array_detail {

constexpr std::string_view described = R"(<?xml version="1.0" ?>
<resource-agent name="fence_scsi" shortdesc="The simulator's disks">
<parameters>
<parameter name="action" required="1"/><parameter name="plug"/><parameter name="key"/><parameter name="devices"/>
</parameters>
<actions>
<action name="on" on_target="1" automatic="1"/><action name="off"/><action name="status"/><action name="monitor"/>
</actions>
</resource-agent>
)";

program_run failed(const char* why) {
  return {.takes = fence_takes, .status = 1, .output = why};
}

} // namespace array_detail

program_run plan_reservation(kernel& k, std::set<machine_index>& keys, const agents::command& call,
                             machine_index asked_by) {
  using array_detail::failed;
  auto given = fence_arguments(call.input);
  const auto& action = given["action"];
  program_run run{.takes = fence_takes};
  if (action == "metadata") run.output = array_detail::described;
  if (action == "metadata" || action == "monitor") return run;
  if (!given.contains("key")) return failed("Failed: cannot get cluster name\n");
  auto target = k.find(node_name{plug_of(given)});
  auto trouble = k.faults().fence(target, asked_by, false);
  if (trouble.fails) return failed("Failed: Cannot get registration keys\n");
  if (action == "status") {
    run.status = keys.contains(target) ? 0 : 2;
    run.output = run.status == 0 ? "Status: ON\n" : "Status: OFF\n";
    return run;
  }
  run.hangs = trouble.hangs;
  if (trouble.hangs || trouble.lies) return run;
  if (action == "on") {
    run.works = [&k, &keys, asked_by] {
      keys.insert(asked_by);
      k.tell(truth_kind::let_in, asked_by);
    };
    return run;
  }
  auto preempt = [&k, &keys, asked_by, target] {
    if (keys.contains(asked_by) && keys.erase(target) > 0) k.tell(truth_kind::shut_out, target);
  };
  if (!trouble.late) {
    run.works = preempt;
    return run;
  }
  k.after(*trouble.late, k.world(), preempt);
  return failed("Failed to verify 1 device(s)\n");
}

} // namespace troupe::sim
