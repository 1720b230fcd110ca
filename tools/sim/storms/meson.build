# Somebody's own configuration in the simulator: `troupe-sim storms`, and so `troupe rehearse --simulate`.
storms_lib = static_library('storms', 'blows.cpp', 'command.cpp', 'service_watch.cpp', 'stand_in.cpp', 'storm.cpp',
  'verdict.cpp', include_directories: root_inc, dependencies: [sim_dep, conf_dep, json_dep, fmt_dep])
storms_dep = declare_dependency(link_with: storms_lib, include_directories: root_inc, dependencies: [sim_dep, conf_dep])

unit_tests += [['sim', files('storms.test.cpp'), [storms_dep]]]
