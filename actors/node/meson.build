# The root of the local actor tree.
node_core_lib = static_library('node_core', 'founder.cpp', 'charter_files.cpp', 'genesis_transfer.cpp', include_directories: root_inc,
  dependencies: [command_dep, env_dep])
node_core_dep = declare_dependency(link_with: node_core_lib, include_directories: root_inc,
  dependencies: [command_dep, env_dep])
# From a data folder to a lineage that takes the old one's place.
succession_lib = static_library('succession', 'succession.cpp', include_directories: root_inc,
  dependencies: [node_core_dep, cluster_core_dep, consensus_core_dep])
succession_dep = declare_dependency(link_with: succession_lib, include_directories: root_inc,
  dependencies: [node_core_dep, cluster_core_dep, consensus_core_dep])
drain_lib = static_library('drain', 'drain.cpp', include_directories: root_inc, dependencies: cluster_core_dep)
drain_dep = declare_dependency(link_with: drain_lib, include_directories: root_inc, dependencies: cluster_core_dep)
actor_sources += files('fork_files.cpp', 'limit_checks.cpp', 'root_certificates.cpp', 'root_fork.cpp')
actor_sources += files('root.cpp', 'root_formation.cpp', 'root_leaving.cpp', 'root_membership.cpp', 'root_services.cpp', 'root_succession.cpp')

unit_tests += [['actors',
  files('charter_files.test.cpp', 'drain.test.cpp', 'founder.test.cpp', 'genesis_transfer.test.cpp', 'succession.test.cpp'),
  [succession_dep, node_core_dep, drain_dep]]]
