# node.toml and cluster.toml to typed, validated configuration; keys and identities as files.

# toml++ takes seconds to compile: it stays alone in one translation unit, outside of the unity build of the rest.
toml_lib = static_library('conf_toml', 'toml/toml.cpp', include_directories: root_inc,
  dependencies: [types_dep, toml_dep], override_options: ['unity=off'])
# What Pacemaker calls things.
conf_words_lib = static_library('conf_words', 'pacemaker_words.cpp', include_directories: root_inc)
conf_words_dep = declare_dependency(link_with: conf_words_lib, include_directories: root_inc)
conf_lib = static_library('conf',
    'check.cpp',
    'cluster/active_nodes.cpp',
    'cluster/cluster_file.cpp',
    'cluster/cluster_writer.cpp',
    'cluster/rebase.cpp',
    'cluster/reloads.cpp',
    'cluster/removal.cpp',
    'cluster/required_level.cpp',
    'cluster/set_key.cpp',
    'table/alert_keys.cpp',
    'table/check_keys.cpp',
    'table/cluster_keys.cpp',
    'table/constraint_keys.cpp',
    'table/fence_keys.cpp',
    'table/formats.cpp',
    'table/key_table.cpp',
    'table/read_keys.cpp',
    'table/resource_keys.cpp',
    'table/row.cpp',
    'table/track_keys.cpp',
    'table/write_keys.cpp',
    'toml/converters.cpp',
    'file_kind.cpp',
    'toml/diagnostics.cpp',
    'file.cpp',
    'host_names.cpp',
    'keys.cpp',
    'system_hosts.cpp',
    'toml/nearest.cpp',
    'toml/nesting.cpp',
    'node_file.cpp',
    'agent_environment.cpp',
    'toml/reader.cpp',
    'toml/toml_text.cpp',
    'toml/tree.cpp',
    'toml/units.cpp',
    'validate/validate.cpp',
    'validate/validate_addresses.cpp',
    'validate/validate_alerts.cpp',
    'validate/validate_capacity.cpp',
    'validate/validate_checks.cpp',
    'validate/validate_colocation.cpp',
    'validate/validate_constraints.cpp',
    'validate/validate_fencing.cpp',
    'validate/validate_light_nodes.cpp',
    'validate/validate_nodes.cpp',
    'validate/validate_order.cpp',
    'validate/validate_resources.cpp',
    'validate/validate_sites.cpp',
    'validate/validate_restricted.cpp',
    'password_patterns.cpp',
    'validate/validate_storage.cpp',
  include_directories: root_inc, dependencies: [config_values_dep, conf_words_dep], link_with: toml_lib)
conf_conflicts_lib = static_library('conf_conflicts',
    'conflicts/conflicts.cpp',
    'conflicts/fence_claims.cpp',
    'conflicts/overlap.cpp',
    'conflicts/plug_location.cpp',
    'conflicts/resource_claims.cpp',
    'conflicts/spelling.cpp',
  include_directories: root_inc, dependencies: config_values_dep, link_with: conf_lib)
conf_dep = declare_dependency(link_with: [conf_conflicts_lib, conf_lib, toml_lib], include_directories: root_inc,
  dependencies: [config_values_dep, conf_words_dep])

# Every timer, derived from tolerate.
conf_timers_lib = static_library('conf_timers', 'timers.cpp', include_directories: root_inc,
  dependencies: config_values_dep)
conf_timers_dep = declare_dependency(link_with: conf_timers_lib, include_directories: root_inc,
  dependencies: config_values_dep)
# Passwords, wherever they stand.
conf_secrets_lib = static_library('conf_secrets', 'secrets.cpp', include_directories: root_inc,
  dependencies: [conf_dep, json_dep])
conf_secrets_dep = declare_dependency(link_with: conf_secrets_lib, include_directories: root_inc,
  dependencies: conf_dep)
# Secrets that only one node can read.
conf_sealed_lib = static_library('conf_sealed', 'sealed.cpp', include_directories: root_inc, dependencies: conf_dep)
conf_sealed_dep = declare_dependency(link_with: conf_sealed_lib, include_directories: root_inc, dependencies: conf_dep)
# What a new configuration changes.
conf_difference_lib = static_library('conf_difference', 'cluster/difference.cpp', 'cluster/difference_text.cpp',
  include_directories: root_inc, dependencies: [conf_dep, conf_secrets_dep])
conf_difference_dep = declare_dependency(link_with: conf_difference_lib, include_directories: root_inc,
  dependencies: [conf_dep, conf_secrets_dep])
# The JSON Schema and the manual of cluster.toml.
conf_reference_lib = static_library('conf_reference',
    'reference/json_schema.cpp',
    'reference/key_text.cpp',
    'reference/man_page.cpp',
    'reference/markdown.cpp',
    'reference/value_json.cpp',
  include_directories: root_inc, dependencies: [conf_dep, json_dep])
conf_reference_dep = declare_dependency(link_with: conf_reference_lib, dependencies: [conf_dep, json_dep])

subdir('membership')

unit_tests += [['conf',
  files(
    'cluster/cluster_faults.test.cpp',
    'cluster/cluster_file.test.cpp',
    'cluster/cluster_writer.test.cpp',
    'toml/diagnostics.test.cpp',
    'cluster/difference.test.cpp',
    'conflicts/conflicts.test.cpp',
    'cluster/rebase.test.cpp',
    'cluster/required_level.test.cpp',
    'cluster/set_key.test.cpp',
    'table/random_config.cpp',
    'table/round_trip.test.cpp',
    'examples.test.cpp',
    'keys.test.cpp',
    'limits.test.cpp',
    'node_file.test.cpp',
    'pacemaker_words.test.cpp',
    'sealed.test.cpp',
    'secrets.test.cpp',
    'validate/known_findings.test.cpp',
    'validate/storage.test.cpp',
    'validate/validate_addresses.test.cpp',
    'validate/validate_checks.test.cpp',
    'timers.test.cpp',
    'toml/tree.test.cpp',
    'toml/units.test.cpp'),
  [conf_secrets_dep, conf_sealed_dep, conf_difference_dep, conf_timers_dep, conf_dep, config_codec_dep]]]
unit_tests += [['membership', files('host_names.test.cpp'), [conf_dep]]]
