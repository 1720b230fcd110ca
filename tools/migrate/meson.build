# The import of data that is older than the oldest level of the daemon.
core_sources += files('conversions.cpp', 'importer.cpp', 'old_history.cpp', 'old_requests.cpp', 'outcomes.cpp')

unit_tests += [['cluster', files('conversions.test.cpp', 'importer.test.cpp')]]
unit_tests += [['actors', files('old_history.test.cpp')]]
