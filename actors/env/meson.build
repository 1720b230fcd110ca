env_lib = static_library('env', 'disk.cpp', 'env.cpp', 'linux_watchdog.cpp', include_directories: root_inc, dependencies: [types_dep, fmt_dep])
env_dep = declare_dependency(link_with: env_lib, include_directories: root_inc,
  dependencies: [types_dep, network_dep, processes_dep])

# The real side of env, for trouped; the network and the processes are the event loop's.
env_posix_lib = static_library('env_posix',
    'posix_folder.cpp',
    'posix_disk.cpp',
    'posix_basics.cpp',
    'log_line.cpp',
    'posix_disk_space.cpp',
    'posix_line_writer.cpp',
    'posix_log.cpp',
    'posix_host.cpp',
    'posix_pacemaker.cpp',
    'posix_watchdog.cpp', include_directories: root_inc, dependencies: [env_dep, fmt_dep, threads_dep])
env_posix_dep = declare_dependency(link_with: env_posix_lib, include_directories: root_inc,
  dependencies: [env_dep, fmt_dep, threads_dep])

unit_tests += [['actors',
  files('caf.test.cpp', 'posix_basics.test.cpp', 'posix_disk.test.cpp', 'posix_faults.test.cpp', 'posix_line_writer.test.cpp'),
  [env_dep, caf_dep, env_posix_dep]]]
