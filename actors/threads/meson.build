# On which thread an actor runs.
actor_sources += files('one_thread.cpp', 'loop_scheduler.cpp', 'offload.cpp')

unit_tests += [['actors', files('loop_scheduler.test.cpp')]]
