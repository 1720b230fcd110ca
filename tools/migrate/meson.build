# The readers of old formats.
core_sources += files('old_history.cpp')

unit_tests += [['actors', files('old_history.test.cpp')]]
