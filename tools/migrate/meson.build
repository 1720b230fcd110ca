# The import of data that is older than the oldest level of the daemon.
core_sources += files('conversions.cpp')

unit_tests += [['cluster', files('conversions.test.cpp')]]
