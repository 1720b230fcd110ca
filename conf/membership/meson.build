# The changes to node.toml and the cluster configuration when a node is added or removed.
conf_sources += files('join_conflict.cpp', 'kept_protections.cpp', 'local_files.cpp', 'node_text.cpp', 'without_node.cpp')
unit_tests += [['base', files('membership.test.cpp')]]
