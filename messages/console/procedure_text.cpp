#include "messages/console/procedure_text.hpp"

namespace troupe::console {

std::string_view restart_state_name(command::restart_state state) {
  switch (state) {
  case command::restart_state::running: return "running";
  case command::restart_state::resource_failed: return "resource_failed";
  case command::restart_state::node_lost: return "node_lost";
  case command::restart_state::unmanaged: return "unmanaged";
  }
  return "unknown";
}

std::string_view rolling_step_name(command::rolling_step step) {
  switch (step) {
  case command::rolling_step::check: return "check";
  case command::rolling_step::drain: return "drain";
  case command::rolling_step::command: return "command";
  case command::rolling_step::rejoin: return "rejoin";
  case command::rolling_step::restore: return "restore";
  }
  return "unknown";
}

std::string restart_text(const command::restart_progress& p) {
  switch (p.state) {
  case command::restart_state::running: break;
  case command::restart_state::resource_failed: return "aborted: " + p.resource.text + " failed on " + p.node.text;
  case command::restart_state::node_lost: return "aborted: " + p.node.text + " went offline";
  case command::restart_state::unmanaged: return "aborted: " + p.resource.text + " became unmanaged on " + p.node.text;
  }
  return p.node.empty() ? "waiting until all instances are running" : "in progress on " + p.node.text;
}

std::string rolling_text(const command::rolling_progress& p) {
  const auto count = p.remaining.size();
  return (p.runner.empty() ? "stopped at " : "at ") + p.remaining.at(0).text + " (" +
         std::string(rolling_step_name(p.step)) + "), " + std::to_string(count) +
         (count == 1 ? " node left" : " nodes left");
}

} // namespace troupe::console
