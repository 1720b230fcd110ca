# `troupe rolling`
operation_command_sources += files(
  'command.cpp',
  'earlier_update.cpp',
  'output.cpp',
  'remote.cpp',
  'runner.cpp',
  '../compat/level_9/rolling.cpp',
  '../compat/level_9/rolling_node_update.cpp',
  '../compat/level_9/rolling_record.cpp',
  '../compat/level_9/rolling_spare.cpp',
)
