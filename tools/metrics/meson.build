# What Prometheus is told: pure, and the program that serves it.
server_sources += files('corosync.cpp', 'metrics.cpp', 'own.cpp', 'pacemaker.cpp')
metrics_sources += files('main.cpp')
metrics_sources += [manual_sources]

unit_tests += [['tools', files('metrics.test.cpp')]]
