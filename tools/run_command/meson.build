# troupe-run-command: the actions of the agent ocf:troupe:command.
run_command_sources += files(
  'copies.cpp',
  'journal.cpp',
  'launch.cpp',
  'main.cpp',
  'output.cpp',
  'record.cpp',
  'stop.cpp',
  'supervisor.cpp',
)
