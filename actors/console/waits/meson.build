# Whether the cluster has reached the goal of a wait; pure.
status_sources += files(
  'dependents.cpp',
  'request_results.cpp',
  'settled.cpp',
)

unit_tests += [['console', files(
  'dependents.test.cpp',
  'settled.test.cpp',
)]]
