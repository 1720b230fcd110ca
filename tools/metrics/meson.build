# What Prometheus is told: pure, and the program that serves it.
metrics_lib = static_library('metrics', 'corosync.cpp', 'metrics.cpp', 'own.cpp', 'pacemaker.cpp',
  include_directories: root_inc, dependencies: cli_text_dep)
metrics_dep = declare_dependency(link_with: metrics_lib, include_directories: root_inc, dependencies: cli_text_dep)
programs += {'troupe-metrics': [files('main.cpp', '../client/ask.cpp') + manual_sources,
  [metrics_dep, conf_dep, prometheus_dep, cli11_dep]]}

unit_tests += [['tools', files('metrics.test.cpp'),
  [metrics_dep]]]
