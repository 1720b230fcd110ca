# The leader's decisions about operations: one core for each kind.
operations_needs = [supervisor_core_dep, conf_membership_dep]
operations_core_lib = static_library('operations_core',
    'copies.cpp',
    'core.cpp',
    'drain.cpp',
    'evaluation.cpp',
    'leave.cpp',
    'remove_node.cpp',
    'restart.cpp',
    'revoke_ticket.cpp',
    'rolling_update.cpp',
    'switchover.cpp',
    'switchover_plan.cpp',
    'switchover_route.cpp',
  include_directories: root_inc, dependencies: operations_needs)
operations_core_dep = declare_dependency(link_with: operations_core_lib, dependencies: operations_needs)
actor_sources += files('coordinator.cpp', 'evaluator.cpp')

unit_tests += [['operations',
  files(
    'revoke_ticket.test.cpp',
    'admission.test.cpp',
    'restart.test.cpp',
    'rolling_update.test.cpp',
    'drain.test.cpp',
    'lost_node_removal.test.cpp',
    'record.test.cpp'),
  [operations_core_dep]]]
unit_tests += [['switchover', files('switchover.test.cpp'), [operations_core_dep]]]
