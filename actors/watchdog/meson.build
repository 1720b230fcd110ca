# This machine's watchdog: when it is armed and fed.
watchdog_core_lib = static_library('watchdog_core', 'guard.cpp', include_directories: root_inc,
  dependencies: [cluster_core_dep, conf_timers_dep])
watchdog_core_dep = declare_dependency(link_with: watchdog_core_lib, include_directories: root_inc,
  dependencies: [cluster_core_dep, conf_timers_dep])
actor_sources += files('watchdog.cpp')

unit_tests += [['actors', files('guard.test.cpp'), [watchdog_core_dep]]]
