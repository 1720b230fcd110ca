# Tests whether this node is fit to hold each address.
core_sources += files('network_watch.cpp', 'result_reporter.cpp', 'tracker.cpp')
actor_sources += files('tracking.cpp')

unit_tests += [['actors', files('network_watch.test.cpp', 'result_reporter.test.cpp', 'tracker.test.cpp')]]
