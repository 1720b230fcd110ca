# `troupe rolling`
rolling_dep = declare_dependency(dependencies: settle_dep,
  link_with: static_library('rolling', 'command.cpp', 'node_update.cpp', 'record.cpp', 'remote.cpp', 'spare.cpp',
    include_directories: root_inc, dependencies: [settle_dep, child_process_dep, cli11_dep]))
