# troupe setup, join, token and node.
operation_command_sources += files(
  'daemon_control.cpp',
  'join.cpp',
  'local_node.cpp',
  'network.cpp',
  'new_api_token.cpp',
  'new_token.cpp',
  'node.cpp',
  'node_files.cpp',
  'options.cpp',
  'replacement.cpp',
  'setup.cpp',
  'token.cpp',
)
