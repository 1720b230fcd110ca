# The daemon.
daemon_sources += files(
  'daemon.cpp',
  'free_memory.cpp',
  'keyring.cpp',
  'late_addresses.cpp',
  'main.cpp',
  'name_lists.cpp',
  'precedence.cpp',
  'readiness.cpp',
  'settings.cpp',
  'upgrade_advice.cpp',
  'witness_user.cpp',
)
daemon_sources += [manual_sources]
