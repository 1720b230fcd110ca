# The console: the control socket's callers and what they ask.
console_service_core_lib = static_library('console_service_core', 'rights.cpp', 'round_trips.cpp', 'veil.cpp',
  include_directories: root_inc, dependencies: [conf_secrets_dep, console_codec_dep, consensus_core_dep, history_core_dep])
console_service_core_dep = declare_dependency(link_with: console_service_core_lib, include_directories: root_inc,
  dependencies: [conf_secrets_dep, console_codec_dep, consensus_core_dep, history_core_dep])
actor_sources += files(
    'attribute_requests.cpp',
    'caller.cpp',
    'caller_steps.cpp',
    '../checks/change_preparation.cpp',
    'change_queue.cpp',
    'changes.cpp',
    'console.cpp',
    'doorkeeper.cpp',
    'dry_run.cpp',
    'fence_requests.cpp',
    'gathering.cpp',
    'host_warnings.cpp',
    'lasting_warnings.cpp',
    'letters.cpp',
    'live.cpp',
    'operation_requests.cpp',
    'order_requests.cpp',
    'peers.cpp',
    'permission.cpp',
    'query_requests.cpp',
    'site_requests.cpp',
    'troubles.cpp')
actor_tests += files(
    'doorkeeper.test.cpp',
    'host_warnings.test.cpp',
    'lasting_warnings.test.cpp',
    'peers.test.cpp',
    'rights.test.cpp',
    'round_trips.test.cpp',
    'veil.test.cpp')
