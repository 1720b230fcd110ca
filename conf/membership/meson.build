# The changes to node.toml and the cluster configuration when a node is added or removed.
conf_membership_lib = static_library('conf_membership',
  'join_conflict.cpp', 'local_files.cpp', 'node_text.cpp', 'without_node.cpp',
  include_directories: root_inc, dependencies: conf_dep)
conf_membership_dep = declare_dependency(link_with: conf_membership_lib, dependencies: conf_dep)
unit_tests += [['membership', files('membership.test.cpp'), [conf_membership_dep]]]
