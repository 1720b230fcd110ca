env_sources += files(
  'disk.cpp',
  'env.cpp',
  'linux_watchdog.cpp',
  'posix_folder.cpp',
  'posix_disk.cpp',
  'posix_basics.cpp',
  'log_line.cpp',
  'posix_disk_space.cpp',
  'posix_line_writer.cpp',
  'posix_log.cpp',
  'posix_host.cpp',
  'posix_pacemaker.cpp',
  'posix_watchdog.cpp',
)

unit_tests += [['actors', files(
  'caf.test.cpp',
  'posix_basics.test.cpp',
  'posix_disk.test.cpp',
  'posix_faults.test.cpp',
  'posix_line_writer.test.cpp',
)]]
