# The programs' own code: one folder a program. They are linked in bin/, so that the build leaves them in build/bin.

executable('bench-scheduler', 'bench-scheduler.cpp', include_directories: root_inc,
  dependencies: [supervisor_core_dep, fmt_dep])
executable('bench-transport', 'bench_transport.cpp', include_directories: root_inc, dependencies: transport_dep)
subdir('pacemaker')

# What programs say of their own command lines: manual pages, completion.
manual_sources = files('manual/command_line.cpp', 'manual/man_page.cpp')

# The `troupe` command: a subcommand is a file here and an entry in troupe/commands.hpp.
# What the answers look like, as texts and as JSON.
cli_text_lib = static_library('cli_text', 'troupe/actors_text.cpp', 'troupe/agent_times.cpp', 'troupe/colours.cpp', 'troupe/config_text.cpp', 'troupe/danger_text.cpp', 'troupe/facts_text.cpp', 'troupe/failovers.cpp', 'troupe/names.cpp', 'troupe/plan_text.cpp', 'troupe/refusal_text.cpp', 'troupe/rehearsal.cpp', 'troupe/rehearsal_text.cpp', 'troupe/services_text.cpp', 'troupe/show.cpp', 'troupe/silence.cpp', 'troupe/status_findings.cpp', 'troupe/status_text.cpp', 'troupe/set_key.cpp', 'troupe/survival.cpp', 'troupe/versions_text.cpp', 'troupe/view.cpp', 'troupe/vouch_text.cpp', 'troupe/why_text.cpp',
  include_directories: root_inc, dependencies: [exit_codes_dep, conf_dep, conf_timers_dep, console_codec_dep, json_dep, fmt_dep])
cli_text_dep = declare_dependency(link_with: cli_text_lib, include_directories: root_inc,
  dependencies: [exit_codes_dep, conf_dep, conf_timers_dep, console_codec_dep, json_dep, fmt_dep])

subdir('screens')

programs += {'troupe': [
  files('troupe/actors.cpp', 'troupe/agent_check.cpp', 'troupe/alert.cpp', 'troupe/apply.cpp', 'troupe/ask.cpp', 'troupe/attribute.cpp', 'troupe/attributes.cpp', 'troupe/change.cpp', 'troupe/check.cpp', 'troupe/cleanup.cpp', 'troupe/config.cpp', 'troupe/conversation.cpp', 'troupe/raise_level.cpp', 'troupe/recover.cpp', 'troupe/cluster_text.cpp',
    'troupe/command.cpp', 'troupe/console.cpp', 'troupe/daemon_link.cpp', 'troupe/diff.cpp', 'troupe/directives.cpp', 'troupe/edit.cpp', 'troupe/fence.cpp', 'troupe/history.cpp', 'troupe/import_cib.cpp', 'troupe/init.cpp',
    'troupe/keygen.cpp', 'troupe/leave.cpp', 'troupe/main.cpp', 'troupe/manual.cpp', 'troupe/plan.cpp', 'troupe/rehearse.cpp', 'troupe/report.cpp', 'troupe/rollback.cpp', 'troupe/run_briefly.cpp', 'troupe/secret.cpp', 'troupe/set.cpp', 'troupe/shutdown.cpp', 'troupe/simulate.cpp', 'troupe/simulated_storms.cpp', 'troupe/status.cpp', 'troupe/terminal.cpp',
    'troupe/ticket.cpp', 'troupe/timers.cpp', 'troupe/trace.cpp', 'troupe/path_check.cpp', 'troupe/unit_check.cpp', 'troupe/why.cpp', 'screens/console.cpp', 'screens/errand_runner.cpp', 'manual/completion.cpp') + manual_sources + simulate_options,
  [cli_text_dep, curses_dep, agents_dep, conf_dep, conf_difference_dep, conf_sealed_dep, conf_secrets_dep, conf_timers_dep, console_codec_dep, simulate_dep, succession_dep, import_cib_dep, env_posix_dep, cli11_dep, json_dep, fmt_dep]]}

# What Prometheus is told: pure, and the program that serves it.
metrics_lib = static_library('metrics', 'metrics/corosync.cpp', 'metrics/metrics.cpp', 'metrics/own.cpp', 'metrics/pacemaker.cpp',
  include_directories: root_inc, dependencies: cli_text_dep)
metrics_dep = declare_dependency(link_with: metrics_lib, include_directories: root_inc, dependencies: cli_text_dep)
programs += {'troupe-metrics': [files('metrics/main.cpp', 'troupe/ask.cpp') + manual_sources,
  [metrics_dep, conf_dep, prometheus_dep, cli11_dep]]}

subdir('web')

# The commands by which agents speak to us: one program, called by many names (bin/meson.build makes them).
agent_commands_lib = static_library('agent_commands', 'agent_commands/arguments.cpp', 'agent_commands/attribute_order.cpp',
  'agent_commands/cib_text.cpp', 'agent_commands/cluster_text.cpp', 'agent_commands/drbd_peers.cpp', 'agent_commands/orders.cpp', 'agent_commands/resource_text.cpp',
  include_directories: root_inc, dependencies: [agents_dep, console_codec_dep, conf_words_dep, pugixml_dep, fmt_dep])
agent_commands_dep = declare_dependency(link_with: agent_commands_lib, include_directories: root_inc,
  dependencies: [agents_dep, console_codec_dep, conf_words_dep, fmt_dep])
programs += {'troupe-agent-commands': [
  files('agent_commands/commands.cpp', 'agent_commands/drbd_handlers.cpp', 'agent_commands/main.cpp', 'agent_commands/monitor.cpp', 'troupe/ask.cpp'), [agent_commands_dep, console_codec_dep]]}

# The fence agent that belongs to us: agents/fence/protocol.cpp looks for it beside the program that calls it.
programs += {'troupe-fence-sbd': [
  files('fence_sbd/disks.cpp', 'fence_sbd/errand.cpp', 'fence_sbd/main.cpp', 'fence_sbd/watchdog.cpp'), [sbd_dep]]}

# The simulator.
subdir('sim')
subdir('storms')
subdir('crowd')
programs += {'troupe-sim': [files('troupe-sim/main.cpp'), [sim_dep, crowd_dep, storms_dep, cli11_dep, fmt_dep, tcmalloc_dep]]}
executable('bench-journal', 'bench-journal.cpp', include_directories: root_inc,
  dependencies: [journal_core_dep, env_posix_dep, sodium_dep, fmt_dep])

# The daemon.
programs += {'trouped': [files('trouped/daemon.cpp', 'trouped/keyring.cpp', 'trouped/late_addresses.cpp', 'trouped/main.cpp', 'trouped/name_lists.cpp', 'trouped/precedence.cpp', 'trouped/settings.cpp') + manual_sources,
  [actors_dep, loop_scheduler_dep, env_posix_dep, loop_dep, runner_dep, agents_dep, conf_dep, conf_sealed_dep, cli11_dep, sbd_dep]]}

unit_tests += [['tools',
  files('agent_commands/agent_commands.test.cpp', 'agent_commands/calls.test.cpp', 'agent_commands/drbd_peers.test.cpp',
    'metrics/metrics.test.cpp', 'troupe/actors_text.test.cpp', 'troupe/answer_text.test.cpp',
    'troupe/config_text.test.cpp', 'troupe/danger_text.test.cpp', 'troupe/failovers.test.cpp',
    'troupe/refusal_text.test.cpp', 'troupe/rehearsal.test.cpp', 'troupe/set_key.test.cpp', 'troupe/silence.test.cpp',
    'troupe/status_json.test.cpp', 'troupe/status_text.test.cpp', 'troupe/survival.test.cpp',
    'troupe/versions_text.test.cpp', 'troupe/view.test.cpp', 'troupe/vouch_text.test.cpp'),
  [cli_text_dep, history_core_dep, metrics_dep, agent_commands_dep]]]
