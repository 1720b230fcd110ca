# The event loop: one thread for sockets, signals, descriptors and time.
loop_sources += files(
  'addresses.cpp',
  'bounded_stream.cpp',
  'event_loop.cpp',
  'loop_control.cpp',
  'loop_network.cpp',
  'watch.cpp',
)

unit_tests += [['transport', files('loop.test.cpp', 'loop_control.test.cpp', 'waking.test.cpp')]]
