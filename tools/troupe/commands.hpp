// All subcommands, in the order of `troupe help --all`. To add one: a file that defines add_NAME, a declaration and an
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
void add_promote(CLI::App& troupe, work& chosen);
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

struct command_entry {
  const char* name;
  add_command add;
  bool describes_all = false; // it reads the options of all other commands
};

struct command_group {
  const char* heading;
  std::vector<command_entry> commands;
};

inline std::vector<command_group> command_groups() {
  return {
      {"Monitor the cluster",
       {{"status", add_status}, {"why", add_why}, {"history", add_history}, {"wait", add_wait},
        {"operation", add_operation}, {"console", add_console}, {"rehearse", add_rehearse}, {"drill", add_drill},
        {"alert", add_alert}}},
      {"Manage resources",
       {{"start", add_start}, {"stop", add_stop}, {"restart", add_restart}, {"switchover", add_switchover},
        {"move", add_move}, {"unmove", add_unmove}, {"ban", add_ban}, {"unban", add_unban}, {"cleanup", add_cleanup},
        {"maintenance", add_maintenance}, {"ticket", add_ticket}, {"promote", add_promote}}},
      {"Manage nodes",
       {{"standby", add_standby}, {"unstandby", add_unstandby}, {"rolling", add_rolling}, {"fence", add_fence},
        {"evacuation", add_evacuation}, {"leave", add_leave}, {"node", add_node}, {"shutdown", add_shutdown},
        {"attribute", add_attribute}, {"attributes", add_attributes}}},
      {"Change the configuration",
       {{"resource", add_resource}, {"group", add_group}, {"constraint", add_constraint}, {"address", add_address},
        {"device", add_device}, {"agent", add_agent}, {"config", add_config}, {"check", add_check}, {"diff", add_diff},
        {"plan", add_plan}, {"apply", add_apply}, {"edit", add_edit}, {"set", add_set}, {"rollback", add_rollback},
        {"secret", add_secret}}},
      {"Set up, upgrade and restore",
       {{"setup", add_setup}, {"join", add_join}, {"token", add_token}, {"keygen", add_keygen}, {"init", add_init},
        {"raise-level", add_raise_level}, {"backup", add_backup}, {"restore", add_restore}, {"recover", add_recover}}},
      {"Migrate from Pacemaker or Keepalived",
       {{"takeover", add_takeover}, {"import-cib", add_import_cib}, {"simulate", add_simulate},
        {"import-keepalived", add_import_keepalived}}},
      {"Troubleshoot",
       {{"debug-start", add_debug_start}, {"report", add_report}, {"trace", add_trace}, {"actors", add_actors},
        {"timers", add_timers}}},
      {"Shell and editor support",
       {{"completion", add_completion, true}, {"manual", add_manual, true}, {"schema", add_schema}}},
  };
}

} // namespace troupe::cli
