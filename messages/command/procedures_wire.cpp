#include "messages/command/procedures_wire.hpp"

namespace troupe::procedures_wire {

void write(wire::command::RestartProgress::Builder w, const command::restart_progress& p) {
  w.setState(to_wire(p.state));
  auto remaining = w.initRemaining(list_size(p.remaining));
  for (unsigned i = 0; i < remaining.size(); ++i) {
    remaining[i].setResource(p.remaining[i].resource.text);
    remaining[i].setNode(p.remaining[i].node.text);
    remaining[i].setDue(p.remaining[i].due);
  }
  auto awaited = w.initAwaited(list_size(p.awaited));
  for (unsigned i = 0; i < awaited.size(); ++i) {
    awaited[i].setResource(p.awaited[i].resource.text);
    awaited[i].setRunning(p.awaited[i].running);
    awaited[i].setPromoted(p.awaited[i].promoted);
  }
  w.setNode(p.node.text);
  w.setResource(p.resource.text);
}

command::restart_progress read(wire::command::RestartProgress::Reader r) {
  command::restart_progress p{.state = enum_from(r.getState(), command::restart_state::unmanaged, "restart state"),
                              .node = name_from<node_name>(r.getNode(), "node"),
                              .resource = name_from<resource_name>(r.getResource(), "resource")};
  bounded(r.getRemaining().size(), command::max_restart_instances, "instances");
  for (auto each : r.getRemaining())
    p.remaining.push_back({name_from<resource_name>(each.getResource(), "resource"),
                           name_from<node_name>(each.getNode(), "node"), each.getDue()});
  bounded(r.getAwaited().size(), command::max_restart_instances, "resources");
  for (auto each : r.getAwaited())
    p.awaited.push_back(
        {name_from<resource_name>(each.getResource(), "resource"), each.getRunning(), each.getPromoted()});
  return p;
}

void write(wire::command::RollingProgress::Builder w, const command::rolling_progress& p) {
  w.setSequence(p.sequence);
  auto remaining = w.initRemaining(list_size(p.remaining));
  for (unsigned i = 0; i < remaining.size(); ++i) remaining.set(i, p.remaining[i].text);
  w.setStep(to_wire(p.step));
  w.setBoot(p.boot.value);
  w.setKeepStandby(p.keep_standby);
  w.setRunner(p.runner.text);
  w.setRunnerBoot(p.runner_boot.value);
  w.setRunnerPid(p.runner_pid);
}

command::rolling_progress read(wire::command::RollingProgress::Reader r) {
  command::rolling_progress p{.sequence = r.getSequence(),
                              .step = enum_from(r.getStep(), command::rolling_step::restore, "rolling step"),
                              .boot = log_index{r.getBoot()},
                              .keep_standby = r.getKeepStandby(),
                              .runner = name_from<node_name>(r.getRunner(), "node"),
                              .runner_boot = log_index{r.getRunnerBoot()},
                              .runner_pid = r.getRunnerPid()};
  bounded(r.getRemaining().size(), config::max_nodes, "nodes");
  if (r.getRemaining().size() == 0) throw malformed{"a rolling update has no nodes"};
  for (auto each : r.getRemaining()) p.remaining.push_back(name_from<node_name>(each, "node"));
  return p;
}

} // namespace troupe::procedures_wire
