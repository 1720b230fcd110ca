# What an operator asks and takes thinking: the answers (pure), and the actor that works them out.
status_sources += files(
  'causes.cpp',
  'excerpt.cpp',
  'fence_order.cpp',
  'listings.cpp',
  'partial_status.cpp',
  'plan_view.cpp',
  'request_checks.cpp',
  'survival_check.cpp',
  'why.cpp',
)

unit_tests += [['console', files(
  'agent_configuration.test.cpp',
  'causes.test.cpp',
  'cleanup_orders.test.cpp',
  'fence_order.test.cpp',
  'new_faults.test.cpp',
  'operation_view.test.cpp',
  'own_knowledge.test.cpp',
  'partial_status.test.cpp',
  'plan_view.test.cpp',
  'query_limit.test.cpp',
  'secret_removal.test.cpp',
  'versions.test.cpp',
  'why.test.cpp',
)]]

console_sources += files('inquiry.cpp')
unit_tests += [['actors', files('inquiry.test.cpp')]]
