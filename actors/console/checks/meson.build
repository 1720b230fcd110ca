# What a node does for `troupe drill`, `troupe device test` and `troupe debug-start`.
checks_needs = [supervisor_core_dep, resource_core_dep, fencing_core_dep, conf_sealed_dep, conf_secrets_dep, fmt_dep]
checks_core_lib = static_library('checks_core', 'address_check.cpp', 'debug_start.cpp', 'device_check.cpp', 'eligibility.cpp',
  'resource_check.cpp',
  include_directories: root_inc, dependencies: checks_needs)
checks_core_dep = declare_dependency(link_with: checks_core_lib, include_directories: root_inc, dependencies: checks_needs)
actor_sources += files('change_check.cpp', 'checker.cpp')

unit_tests += [['checks', files('checks.test.cpp'), [checks_core_dep]]]
