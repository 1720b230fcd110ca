# The leader's decisions about operations: one core for each kind.
operation_sources += files(
  'core.cpp',
  'cost.cpp',
  'drain.cpp',
  'evaluation.cpp',
  'leave.cpp',
  'playthrough.cpp',
  'remove_node.cpp',
  'request_warnings.cpp',
  'restart.cpp',
  'revoke_ticket.cpp',
  'rolling_history.cpp',
  'rolling_update.cpp',
  'stability.cpp',
  'switchover.cpp',
  'switchover_plan.cpp',
  'switchover_route.cpp',
)
console_sources += files('coordinator.cpp', 'evaluator.cpp')

unit_tests += [['console', files(
  'revoke_ticket.test.cpp',
  'admission.test.cpp',
  'cost.test.cpp',
  'playthrough.test.cpp',
  'restart.test.cpp',
  'rolling_update.test.cpp',
  'drain.test.cpp',
  'stability.test.cpp',
  'successors.test.cpp',
  'lagging_replicas.test.cpp',
  'lost_node_removal.test.cpp',
  'plain_pair.test.cpp',
  'record.test.cpp',
)]]
unit_tests += [['console', files('switchover.test.cpp')]]
