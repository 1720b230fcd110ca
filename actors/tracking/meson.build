# Tests whether this node is fit to hold each address.
core_sources += files('result_reporter.cpp', 'tracker.cpp')
actor_sources += files('tracking.cpp')

unit_tests += [['actors', files('result_reporter.test.cpp', 'tracker.test.cpp')]]
