# Light nodes by the hundred in the simulator: `troupe-sim crowd`.
crowd_lib = static_library('crowd', 'crowd.cpp', 'meter.cpp', include_directories: root_inc, dependencies: [sim_dep, conf_dep, fmt_dep])
crowd_dep = declare_dependency(link_with: crowd_lib, include_directories: root_inc, dependencies: [sim_dep, conf_dep])
