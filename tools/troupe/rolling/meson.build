# `troupe rolling`
operation_command_sources += files(
  'command.cpp',
  'earlier_update.cpp',
  'output.cpp',
  'remote.cpp',
  'runner.cpp',
  '../compat/rolling.cpp',
  '../compat/rolling_node_update.cpp',
  '../compat/rolling_record.cpp',
  '../compat/rolling_spare.cpp',
)
