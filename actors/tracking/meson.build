# Tests whether this node is fit to hold each address. tracking_core: pure.
tracking_core_lib = static_library('tracking_core', 'result_reporter.cpp', 'tracker.cpp',
  include_directories: root_inc, dependencies: [cluster_core_dep, agents_dep, fmt_dep])
tracking_core_dep = declare_dependency(link_with: tracking_core_lib, include_directories: root_inc,
  dependencies: [cluster_core_dep, agents_dep, fmt_dep])

actor_sources += files('tracking.cpp')

unit_tests += [['actors', files('result_reporter.test.cpp', 'tracker.test.cpp'), [tracking_core_dep]]]
