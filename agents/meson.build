# How to start, stop, monitor: OCF agents, fence agents, their metadata, the process runner.

processes_dep = declare_dependency(include_directories: root_inc, dependencies: types_dep)

# env.processes for real.
runner_lib = static_library('runner',
    'runner/cgroups.cpp',
    'runner/claim.cpp',
    'runner/proc_stat.cpp',
    'runner/runner.cpp',
    'runner/runner_endings.cpp',
    'runner/runner_watches.cpp',
    'runner/runner_load.cpp',
    'runner/scope_files.cpp',
    'runner/sessions.cpp',
    'runner/small_files.cpp',
    'runner/clone_child.cpp',
    'runner/spawn.cpp',
  include_directories: root_inc, dependencies: [processes_dep, loop_dep, fmt_dep])
runner_dep = declare_dependency(link_with: runner_lib, include_directories: root_inc,
  dependencies: [processes_dep, loop_dep, fmt_dep])
subdir('address')
# What exit codes mean; pure, and all that those need who only tell of them.
exit_codes_lib = static_library('exit_codes', 'ocf/exit_codes.cpp', include_directories: root_inc, dependencies: fmt_dep)
exit_codes_dep = declare_dependency(link_with: exit_codes_lib, include_directories: root_inc, dependencies: fmt_dep)
# Shared disks by which machines are ended: their format, and one of them.
sbd_lib = static_library('sbd', 'fence/sbd/disk.cpp', 'fence/sbd/layout.cpp', include_directories: root_inc,
  dependencies: [types_dep, fmt_dep])
sbd_dep = declare_dependency(link_with: sbd_lib, include_directories: root_inc, dependencies: [types_dep, fmt_dep])
# What agents expect and say; pure.
agents_lib = static_library('agents',
    'alert/call.cpp', 'alert/event.cpp',
    'alert/run_as.cpp',
    'health/check.cpp',
    'metadata.cpp', 'output_tail.cpp',
    'parameter_check.cpp',
    'secret_processes.cpp',
    'text.cpp',
    'traits.cpp',
    'lsb/script.cpp',
    'ocf/cluster_commands.cpp',
    'ocf/operation.cpp',
    'ocf/output.cpp',
    'systemd/boot_units.cpp',
    'systemd/operation.cpp',
    'systemd/unit.cpp',
    'fence/attempt.cpp',
    'fence/proof.cpp',
    'fence/network_fencing.cpp',
    'fence/protocol.cpp', 'fence/status_line.cpp',
    'fence/shutting_out.cpp',
  include_directories: root_inc, dependencies: [exit_codes_dep, processes_dep, conf_dep, conf_secrets_dep, pugixml_dep, json_dep, fmt_dep])
agents_dep = declare_dependency(link_with: agents_lib, include_directories: root_inc,
  dependencies: [exit_codes_dep, processes_dep, conf_dep, pugixml_dep, fmt_dep])
# Advice for particular replicated services; pure.
service_advice_lib = static_library('service_advice', 'services/cold_start.cpp', 'services/postgresql.cpp',
  include_directories: root_inc, dependencies: [console_codec_dep, fmt_dep])
service_advice_dep = declare_dependency(link_with: service_advice_lib, dependencies: [console_codec_dep, fmt_dep])

unit_tests += [['agents',
  files(
    'alert/call.test.cpp',
    'fence/fence.test.cpp',
    'fence/network_fencing.test.cpp',
    'fence/sbd/layout.test.cpp',
    'lsb/script.test.cpp',
    'metadata.test.cpp',
    'ocf/cluster_commands.test.cpp',
    'ocf/ocf.test.cpp',
    'real_agents.test.cpp',
    'runner/blind.test.cpp',
    'runner/claim.test.cpp',
    'runner/load.test.cpp',
    'runner/pure.test.cpp',
    'runner/runner.test.cpp',
    'runner/stuck.test.cpp',
    'secret_processes.test.cpp',
    'systemd/boot_units.test.cpp',
    'systemd/systemd.test.cpp',
    'output_tail.test.cpp', 'text.test.cpp'),
  [agents_dep, sbd_dep, json_dep, runner_dep]]]
