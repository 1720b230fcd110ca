# The event loop: one thread for sockets, signals, descriptors and time.
loop_lib = static_library('loop',
  'addresses.cpp', 'bounded_stream.cpp', 'event_loop.cpp', 'loop_control.cpp', 'loop_network.cpp', 'watch.cpp',
  include_directories: root_inc, dependencies: [transport_dep, uv_dep, threads_dep])
loop_dep = declare_dependency(link_with: loop_lib, include_directories: root_inc,
  dependencies: [transport_dep, uv_dep, threads_dep])

unit_tests += [['transport', files('loop.test.cpp', 'loop_control.test.cpp', 'waking.test.cpp'), [loop_dep]]]
