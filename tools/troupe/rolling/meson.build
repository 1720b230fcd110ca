# `troupe rolling`
rolling_dep = declare_dependency(dependencies: [operation_client_dep, settle_dep],
  link_with: static_library('rolling', 'command.cpp', 'earlier_update.cpp', 'output.cpp', 'remote.cpp', 'runner.cpp',
    '../compat/rolling.cpp', '../compat/rolling_node_update.cpp', '../compat/rolling_record.cpp',
    '../compat/rolling_spare.cpp',
    include_directories: root_inc, dependencies: [settle_dep, child_process_dep, cli11_dep]))
