# An acceptor's memory: pure, over env's disk requests.
journal_core_lib = static_library('journal_core', 'frame.cpp', 'segment.cpp', 'writer.cpp', 'recovery.cpp',
  'snapshot_file.cpp', include_directories: root_inc, dependencies: [types_dep, fmt_dep])
journal_core_dep = declare_dependency(link_with: journal_core_lib, include_directories: root_inc,
  dependencies: [types_dep, fmt_dep])

unit_tests += [['consensus',
  files('damage.test.cpp', 'journal.test.cpp', 'life.test.cpp', 'real_disk.test.cpp', 'snapshot_file.test.cpp',
    'tear.test.cpp'),
  [journal_core_dep, env_posix_dep]]]
