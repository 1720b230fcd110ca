# `troupe rolling`
operation_command_sources += files(
  'command.cpp',
  'earlier_update.cpp',
  'output.cpp',
  'remote.cpp',
  'runner.cpp',
)
