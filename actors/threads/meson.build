# On which thread an actor runs.
threads_lib = static_library('one_thread', 'one_thread.cpp', include_directories: root_inc, dependencies: caf_dep)
one_thread_dep = declare_dependency(link_with: threads_lib, include_directories: root_inc, dependencies: caf_dep)
loop_scheduler_lib = static_library('loop_scheduler', 'loop_scheduler.cpp', include_directories: root_inc,
  dependencies: [one_thread_dep, loop_dep])
loop_scheduler_dep = declare_dependency(link_with: loop_scheduler_lib, include_directories: root_inc,
  dependencies: [one_thread_dep, loop_dep])

actor_sources += files('offload.cpp')

unit_tests += [['actors', files('loop_scheduler.test.cpp'), [loop_scheduler_dep, watching_dep]]]
