# Somebody's own configuration in the simulator: `troupe-sim storms`, and so `troupe rehearse --simulate`.
sim_command_sources += files(
  'blows.cpp',
  'command.cpp',
  'service_watch.cpp',
  'stand_in.cpp',
  'storm.cpp',
  'verdict.cpp',
)

unit_tests += [['sim', files('storms.test.cpp')]]
