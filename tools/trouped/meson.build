# The daemon.
programs += {'trouped': [files(
    'daemon.cpp',
    'keyring.cpp',
    'late_addresses.cpp',
    'main.cpp',
    'name_lists.cpp',
    'precedence.cpp',
    'readiness.cpp',
    '../client/ask.cpp',
    'settings.cpp') + manual_sources,
  [actors_dep, loop_scheduler_dep, env_posix_dep, loop_dep, runner_dep, address_host_dep, agents_dep, conf_dep, conf_sealed_dep, cli11_dep, sbd_dep]]}
