# This machine's watchdog: when it is armed and fed.
core_sources += files('guard.cpp')
actor_sources += files('watchdog.cpp')

unit_tests += [['actors', files('guard.test.cpp')]]
