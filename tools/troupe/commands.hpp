// All subcommands, in the order of `troupe --help`. To add one: a file that defines add_NAME, a declaration and an
// entry here, and the file's name in tools/meson.build.
#pragma once

#include "tools/troupe/command.hpp"

namespace troupe::cli {

void add_check(CLI::App& troupe, work& chosen);
void add_keygen(CLI::App& troupe, work& chosen);
void add_setup(CLI::App& troupe, work& chosen);
void add_join(CLI::App& troupe, work& chosen);
void add_token(CLI::App& troupe, work& chosen);
void add_node(CLI::App& troupe, work& chosen);
void add_init(CLI::App& troupe, work& chosen);
void add_status(CLI::App& troupe, work& chosen);
void add_console(CLI::App& troupe, work& chosen);
void add_why(CLI::App& troupe, work& chosen);
void add_plan(CLI::App& troupe, work& chosen);
void add_rehearse(CLI::App& troupe, work& chosen);
void add_apply(CLI::App& troupe, work& chosen);
void add_config(CLI::App& troupe, work& chosen);
void add_diff(CLI::App& troupe, work& chosen);
void add_edit(CLI::App& troupe, work& chosen);
void add_set(CLI::App& troupe, work& chosen);
void add_agent(CLI::App& troupe, work& chosen);
void add_resource(CLI::App& troupe, work& chosen);
void add_group(CLI::App& troupe, work& chosen);
void add_constraint(CLI::App& troupe, work& chosen);
void add_address(CLI::App& troupe, work& chosen);
void add_device(CLI::App& troupe, work& chosen);
void add_drill(CLI::App& troupe, work& chosen);
void add_debug_start(CLI::App& troupe, work& chosen);
void add_rollback(CLI::App& troupe, work& chosen);
void add_history(CLI::App& troupe, work& chosen);
void add_actors(CLI::App& troupe, work& chosen);
void add_attribute(CLI::App& troupe, work& chosen);
void add_evacuation(CLI::App& troupe, work& chosen);
void add_ticket(CLI::App& troupe, work& chosen);
void add_trace(CLI::App& troupe, work& chosen);
void add_attributes(CLI::App& troupe, work& chosen);
void add_standby(CLI::App& troupe, work& chosen);
void add_unstandby(CLI::App& troupe, work& chosen);
void add_maintenance(CLI::App& troupe, work& chosen);
void add_start(CLI::App& troupe, work& chosen);
void add_stop(CLI::App& troupe, work& chosen);
void add_cleanup(CLI::App& troupe, work& chosen);
void add_raise_level(CLI::App& troupe, work& chosen);
void add_switchover(CLI::App& troupe, work& chosen);
void add_move(CLI::App& troupe, work& chosen);
void add_unmove(CLI::App& troupe, work& chosen);
void add_ban(CLI::App& troupe, work& chosen);
void add_unban(CLI::App& troupe, work& chosen);
void add_restart(CLI::App& troupe, work& chosen);
void add_wait(CLI::App& troupe, work& chosen);
void add_operation(CLI::App& troupe, work& chosen);
void add_rolling(CLI::App& troupe, work& chosen);
void add_fence(CLI::App& troupe, work& chosen);
void add_leave(CLI::App& troupe, work& chosen);
void add_shutdown(CLI::App& troupe, work& chosen);
void add_recover(CLI::App& troupe, work& chosen);
void add_backup(CLI::App& troupe, work& chosen);
void add_restore(CLI::App& troupe, work& chosen);
void add_report(CLI::App& troupe, work& chosen);
void add_schema(CLI::App& troupe, work& chosen);
void add_secret(CLI::App& troupe, work& chosen);
void add_timers(CLI::App& troupe, work& chosen);
void add_simulate(CLI::App& troupe, work& chosen);
void add_takeover(CLI::App& troupe, work& chosen);
void add_import_cib(CLI::App& troupe, work& chosen);
void add_import_keepalived(CLI::App& troupe, work& chosen);
void add_alert(CLI::App& troupe, work& chosen);
void add_completion(CLI::App& troupe, work& chosen);
void add_manual(CLI::App& troupe, work& chosen);

struct command_group {
  const char* heading;
  std::vector<add_command> commands;
};

inline std::vector<command_group> command_groups() {
  return {
      {"Monitor the cluster", {add_status, add_why, add_history, add_wait, add_operation, add_console, add_rehearse, add_drill, add_alert}},
      {"Manage resources", {add_start, add_stop, add_restart, add_switchover, add_move, add_unmove, add_ban, add_unban, add_cleanup, add_maintenance, add_ticket}},
      {"Manage nodes", {add_standby, add_unstandby, add_rolling, add_fence, add_evacuation, add_leave, add_node, add_shutdown, add_attribute, add_attributes}},
      {"Change the configuration",
       {add_resource, add_group, add_constraint, add_address, add_device, add_agent,
        add_config, add_check, add_diff, add_plan, add_apply, add_edit, add_set, add_rollback, add_secret}},
      {"Set up, upgrade and restore", {add_setup, add_join, add_token, add_keygen, add_init, add_raise_level, add_backup, add_restore, add_recover}},
      {"Migrate from Pacemaker or Keepalived", {add_takeover, add_import_cib, add_simulate, add_import_keepalived}},
      {"Troubleshoot", {add_debug_start, add_report, add_trace, add_actors, add_timers}},
      {"Shell and editor support", {add_completion, add_manual, add_schema}},
  };
}

} // namespace troupe::cli
