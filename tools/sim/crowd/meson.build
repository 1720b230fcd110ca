# Light nodes by the hundred in the simulator: `troupe-sim crowd`.
sim_command_sources += files('crowd.cpp', 'meter.cpp')
