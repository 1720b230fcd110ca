# node.toml and cluster.toml to typed, validated configuration; keys and identities as files.

# toml++ takes seconds to compile: it stays alone in one translation unit, outside of the unity build of the rest.
toml_lib = static_library('conf_toml', 'toml.cpp', include_directories: root_inc,
  dependencies: [types_dep, toml_dep], override_options: ['unity=off'])
# What Pacemaker calls things.
conf_words_lib = static_library('conf_words', 'pacemaker_words.cpp', include_directories: root_inc)
conf_words_dep = declare_dependency(link_with: conf_words_lib, include_directories: root_inc)
conf_lib = static_library('conf',
  'check.cpp', 'cluster_access.cpp', 'cluster_alerts.cpp', 'cluster_constraints.cpp', 'cluster_fencing.cpp', 'cluster_file.cpp', 'cluster_resources.cpp', 'cluster_writer.cpp', 'converters.cpp', 'file_kind.cpp',
  'diagnostics.cpp', 'file.cpp', 'keys.cpp', 'nearest.cpp', 'nesting.cpp', 'node_file.cpp', 'reader.cpp', 'toml_text.cpp', 'tree.cpp',
  'units.cpp', 'validate.cpp', 'validate_alerts.cpp', 'validate_capacity.cpp', 'validate_colocation.cpp', 'validate_constraints.cpp', 'validate_fencing.cpp',
  'validate_light_nodes.cpp', 'validate_nodes.cpp', 'validate_order.cpp', 'validate_resources.cpp', 'validate_storage.cpp',
  include_directories: root_inc, dependencies: [config_values_dep, conf_words_dep], link_with: toml_lib)
conf_dep = declare_dependency(link_with: [conf_lib, toml_lib], include_directories: root_inc,
  dependencies: [config_values_dep, conf_words_dep])

# Every timer, derived from tolerate.
conf_timers_lib = static_library('conf_timers', 'timers.cpp', include_directories: root_inc,
  dependencies: config_values_dep)
conf_timers_dep = declare_dependency(link_with: conf_timers_lib, include_directories: root_inc,
  dependencies: config_values_dep)
# Passwords, wherever they stand.
conf_secrets_lib = static_library('conf_secrets', 'secrets.cpp', include_directories: root_inc,
  dependencies: [config_values_dep, json_dep])
conf_secrets_dep = declare_dependency(link_with: conf_secrets_lib, include_directories: root_inc,
  dependencies: config_values_dep)
# Secrets that only one node can read.
conf_sealed_lib = static_library('conf_sealed', 'sealed.cpp', include_directories: root_inc, dependencies: conf_dep)
conf_sealed_dep = declare_dependency(link_with: conf_sealed_lib, include_directories: root_inc, dependencies: conf_dep)
# What a new configuration changes.
conf_difference_lib = static_library('conf_difference', 'difference.cpp', include_directories: root_inc,
  dependencies: [conf_dep, conf_secrets_dep, fmt_dep])
conf_difference_dep = declare_dependency(link_with: conf_difference_lib, include_directories: root_inc,
  dependencies: [conf_dep, conf_secrets_dep])

unit_tests += [['conf',
  files('cluster_faults.test.cpp', 'cluster_file.test.cpp', 'cluster_writer.test.cpp', 'diagnostics.test.cpp',
    'difference.test.cpp', 'examples.test.cpp', 'keys.test.cpp', 'node_file.test.cpp', 'pacemaker_words.test.cpp',
    'sealed.test.cpp', 'secrets.test.cpp', 'storage.test.cpp', 'timers.test.cpp', 'tree.test.cpp', 'units.test.cpp'),
  [conf_secrets_dep, conf_sealed_dep, conf_difference_dep, conf_timers_dep, conf_dep]]]
