# What a node does for `troupe drill`, `troupe device test` and `troupe debug-start`.
core_sources += files(
  'address_check.cpp',
  'debug_start.cpp',
  'device_check.cpp',
  'eligibility.cpp',
  'resource_check.cpp',
)
console_sources += files('change_check.cpp', 'checker.cpp', 'unit_admission.cpp')

unit_tests += [['console', files('checks.test.cpp')]]
