# Who is told of what happens. alerts_core: pure.
alerts_core_lib = static_library('alerts_core', 'delivery_queue.cpp', 'repeat_filter.cpp',
  'mailroom.cpp', 'mark.cpp', 'news.cpp', include_directories: root_inc,
  dependencies: [cluster_core_dep, agents_dep, fmt_dep])
alerts_core_dep = declare_dependency(link_with: alerts_core_lib, include_directories: root_inc,
  dependencies: [cluster_core_dep, agents_dep, fmt_dep])

actor_sources += files('alerts.cpp')

unit_tests += [['actors', files('delivery_queue.test.cpp', 'repeat_filter.test.cpp',
  'mailroom.test.cpp', 'mark.test.cpp', 'news.test.cpp'), [alerts_core_dep]]]
