# What cores tell of their decisions with: no CAF.
trace_lib = static_library('trace', 'notebook.cpp', include_directories: root_inc, dependencies: types_dep)
trace_dep = declare_dependency(link_with: trace_lib, include_directories: root_inc, dependencies: types_dep)
watching_lib = static_library('watching', 'directory.cpp', include_directories: root_inc, dependencies: trace_dep)
watching_dep = declare_dependency(link_with: watching_lib, include_directories: root_inc,
  dependencies: [trace_dep, threads_dep])

unit_tests += [['actors', files('observed.test.cpp'), [watching_dep, caf_dep]]]
