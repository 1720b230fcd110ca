# The root of the local actor tree.
core_sources += files('founder.cpp', 'charter_files.cpp', 'genesis_transfer.cpp', 'succession.cpp', 'drain.cpp',
  'peer_list.cpp')
actor_sources += files(
  'fork_files.cpp',
  'limit_checks.cpp',
  'root_certificates.cpp',
  'root_fork.cpp',
  'root.cpp',
  'root_formation.cpp',
  'root_hooks.cpp',
  'root_leaving.cpp',
  'root_membership.cpp',
  'root_overrides.cpp',
  'root_services.cpp',
  'root_succession.cpp',
)

unit_tests += [['actors', files(
  'charter_files.test.cpp',
  'drain.test.cpp',
  'founder.test.cpp',
  'genesis_transfer.test.cpp',
  'peer_list.test.cpp',
  'succession.test.cpp',
)]]
