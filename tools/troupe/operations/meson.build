# What commands use to request an operation and to follow it.
operation_client_needs = [settle_dep, cli_text_dep, cli11_dep, env_posix_dep, json_dep]
operation_client_dep = declare_dependency(dependencies: operation_client_needs,
  link_with: static_library('operation_client', 'client.cpp', include_directories: root_inc,
    dependencies: operation_client_needs))
