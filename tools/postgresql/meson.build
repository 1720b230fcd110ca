# troupe-postgresql: the actions of the agent ocf:troupe:postgresql.
postgresql_core_sources += files('lineage.cpp', 'sync_rules.cpp')
postgresql_sources += files(
  'data_directory.cpp',
  'files.cpp',
  'instance.cpp',
  'limits.cpp',
  'main.cpp',
  'primary.cpp',
  'programs.cpp',
  'rebuild.cpp',
  'replica.cpp',
  'server.cpp',
  'server_files.cpp',
  'session.cpp',
  'settings.cpp',
  'validate.cpp',
)

unit_tests += [['tools', files('lineage.test.cpp', 'sync_rules.test.cpp')]]
