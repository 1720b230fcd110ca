# troupe takeover. The core runs no program and reads no file.
takeover_core_needs = [import_cib_dep, console_codec_dep, supervisor_core_dep, pugixml_dep, fmt_dep]
takeover_core_lib = static_library('takeover_core', 'check_results.cpp', 'cib_commands.cpp', 'cib_state.cpp',
  'conversion.cpp', 'environment.cpp', 'fail_counts.cpp', 'forecast.cpp', 'instances.cpp', 'resource_requests.cpp',
  include_directories: root_inc, dependencies: takeover_core_needs)
takeover_core_dep = declare_dependency(link_with: takeover_core_lib, dependencies: takeover_core_needs)

takeover_needs = [takeover_core_dep, child_process_dep, cli11_dep, cli_text_dep, conf_difference_dep, env_posix_dep, json_dep,
  settle_dep, resource_core_dep, fencing_core_dep, dependency('threads')]
takeover_lib = static_library('takeover',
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
  include_directories: root_inc, dependencies: takeover_needs, override_options: ['unity_size=20'])
takeover_dep = declare_dependency(link_with: takeover_lib, dependencies: takeover_needs)
unit_tests += [['takeover', files('core.test.cpp', 'environment.test.cpp', 'preflight.test.cpp'), [takeover_core_dep]]]
