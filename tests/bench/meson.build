# Benchmarks of single components. tools/bench runs the Python programs in this directory.
linked = []
foreach library, dep : library_deps
  linked += library in core_libraries ? [dep] : []
endforeach
benchmarks = {
  'journal': 'bench-journal.cpp',
  'outages': ['bench-outages.cpp', brute_force_sources],
  'scheduler': 'bench-scheduler.cpp',
  'transport': 'bench_transport.cpp',
}
foreach name, source : benchmarks
  driver = static_library('bench_' + name, source, include_directories: root_inc, dependencies: [fmt_dep, sodium_dep],
    override_options: ['optimization=g'])
  executable('bench-' + name, dependencies: [linked, declare_dependency(link_whole: driver)],
    build_rpath: runtime_directory)
endforeach
