#include "actors/address/hook_call.hpp"

#include "actors/address/hook_records.hpp"
#include "agents/alert/run_as.hpp"
#include "agents/output_tail.hpp"
#include "agents/text.hpp"

namespace troupe::address {

agents::command hook_command(const start_hook& run, const resource_name& resource, const std::string& ip,
                             agents::variable_map variables) {
  variables["TROUPE_RESOURCE"] = resource.text;
  variables["TROUPE_IP"] = ip;
  variables["TROUPE_STATE"] = name_of(run.state);
  variables["TROUPE_PREVIOUS_STATE"] = run.previous ? name_of(*run.previous) : "";
  agents::command out{run.what.command, std::move(variables), {}, run.what.timeout, hook_kill_grace};
  out.output_is_prose = true;
  out.merges_output = true;
  out.may_be_plain_script = true;
  return run.what.user.empty() ? out : agents::alert::as_user(run.what.user, std::move(out));
}

// By a shell's convention, which the change of user follows.
static bool is_start_failure(int exit_code) {
  return exit_code == 126 || exit_code == 127;
}

std::optional<std::string> hook_failure_in(const config::hook& hook, const agents::outcome& how,
                                           const conf::secrets& passwords) {
  if (const auto* left = std::get_if<agents::stuck>(&how))
    return agents::sentence("timed out, and cannot be killed: " + left->what);
  if (const auto* refused = std::get_if<agents::not_started>(&how))
    return agents::sentence("cannot run " + refused->reason);
  auto end = std::get<agents::exited>(how);
  if (!end.timed_out && (end.status == 0 || (hook.ignore_exit_code && !is_start_failure(end.status))))
    return std::nullopt;
  // Before the output is cut into lines, so that no part of a password remains.
  for (auto* text : {&end.output, &end.error_output}) *text = passwords.masked_values_in(*text);
  const auto cause = end.timed_out ? "timed out" : "exit code " + std::to_string(end.status);
  const auto tail = agents::sentence(agents::output_tail(end));
  return tail.empty() ? cause : cause + ": " + tail;
}

} // namespace troupe::address
