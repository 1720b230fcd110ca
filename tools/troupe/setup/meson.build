# troupe setup, join, token and node.
setup_needs = [child_process_dep, cli11_dep, cli_text_dep, conf_membership_dep, enrollment_dep, env_posix_dep, loop_dep,
  node_core_dep, operation_client_dep]
setup_lib = static_library('setup',
    'daemon_control.cpp',
    'join.cpp',
    'local_node.cpp',
    'network.cpp',
    'new_token.cpp',
    'node.cpp',
    '../compat/node_removal.cpp',
    'node_files.cpp',
    'options.cpp',
    'replacement.cpp',
    'setup.cpp',
    'token.cpp',
  include_directories: root_inc, dependencies: setup_needs, override_options: ['unity_size=20'])
setup_dep = declare_dependency(link_with: setup_lib, dependencies: setup_needs)
