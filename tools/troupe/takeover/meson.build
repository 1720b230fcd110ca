# troupe takeover. The core runs no program and reads no file.
command_core_sources += files(
  'check_results.cpp',
  'cib_commands.cpp',
  'cib_state.cpp',
  'conversion.cpp',
  'environment.cpp',
  'fail_counts.cpp',
  'forecast.cpp',
  'instances.cpp',
  'resource_requests.cpp',
)
command_sources += files(
  'agent_tests.cpp',
  'command.cpp',
  'direct_processes.cpp',
  'fallback.cpp',
  'guard.cpp',
  'hand_back.cpp',
  'host.cpp',
  'node_checks.cpp',
  'nodes.cpp',
  'pacemaker_control.cpp',
  'port_test.cpp',
  'preflight.cpp',
  'progress.cpp',
  'session.cpp',
  'state_transfer.cpp',
  'take_over.cpp',
  'troupe_control.cpp',
)

unit_tests += [['tools', files('core.test.cpp', 'environment.test.cpp', 'preflight.test.cpp')]]
