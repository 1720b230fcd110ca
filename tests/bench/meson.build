# Benchmarks of single components. tools/bench runs the Python programs in this directory.
executable('bench-scheduler', 'bench-scheduler.cpp', include_directories: root_inc,
  dependencies: [supervisor_core_dep, fmt_dep])
executable('bench-transport', 'bench_transport.cpp', include_directories: root_inc, dependencies: transport_dep)
executable('bench-journal', 'bench-journal.cpp', include_directories: root_inc,
  dependencies: [journal_core_dep, env_posix_dep, sodium_dep, fmt_dep])
