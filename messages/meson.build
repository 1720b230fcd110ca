# What nodes say: value types, schemas, one codec, limits. Depends on nothing of ours.

types_lib = static_library('types',
    'types/assert.cpp',
    'types/bytes.cpp',
    'types/calendar.cpp',
    'types/digest.cpp',
    'types/printable.cpp',
    'types/random.cpp',
    'types/utf8.cpp',
    'types/voter.cpp',
  override_options: for_speed, include_directories: root_inc, dependencies: [sodium_dep])
types_dep = declare_dependency(link_with: types_lib, include_directories: root_inc,
  dependencies: [sodium_dep])

config_values_lib = static_library('config_values',
    'config/condition.cpp',
    'config/condition_text.cpp',
    'config/config.cpp',
    'config/node_kinds.cpp',
    'config/numbered.cpp',
    'config/patch.cpp',
    'config/plugs.cpp',
    'config/sites.cpp',
    'config/storage_fencing.cpp',
  'config/ticket.cpp',
    'config/trust.cpp',
    'config/virtual_ip.cpp',
  include_directories: root_inc, dependencies: [types_dep, fmt_dep])
config_values_dep = declare_dependency(link_with: config_values_lib, include_directories: root_inc,
  dependencies: [types_dep, fmt_dep])

# Cap'n Proto: schema/meson.build lists the schemas; capnp_guard.hpp is the door between bytes and values.
subdir('schema')
capnp_guard_lib = static_library('capnp_guard', 'capnp_guard.cpp', 'wire_format.cpp',
  override_options: for_speed, include_directories: root_inc, dependencies: [types_dep, schema_dep])
capnp_guard_dep = declare_dependency(link_with: capnp_guard_lib, include_directories: root_inc,
  dependencies: [types_dep, schema_dep])

command_values_lib = static_library('command_values', 'command/attribute_forms.cpp', 'command/command.cpp', 'command/outcome.cpp',
  include_directories: root_inc, dependencies: config_values_dep)
command_values_dep = declare_dependency(link_with: command_values_lib, dependencies: config_values_dep)

subdir('legacy')

config_codec_lib = static_library('config_codec', 'binding/layout.cpp', 'config/config_codec.cpp',
  'operations/codec.cpp',
  'address/codec.cpp',
  include_directories: root_inc, dependencies: legacy_dep)
config_codec_dep = declare_dependency(link_with: config_codec_lib, dependencies: legacy_dep)

packed_lib = static_library('packed', 'packed.cpp', include_directories: root_inc, dependencies: types_dep)
packed_dep = declare_dependency(link_with: packed_lib, include_directories: root_inc, dependencies: types_dep)

command_lib = static_library('command', 'command/command_codec.cpp', 'command/command_pieces.cpp', 'command/genesis_codec.cpp',
  'command/record_decode.cpp', 'command/record_encode.cpp', 'command/updates_wire.cpp', 'command/procedures_wire.cpp',
  'command/findings_wire.cpp',
  override_options: for_speed, include_directories: root_inc, dependencies: [config_codec_dep, packed_dep])
command_dep = declare_dependency(link_with: command_lib, include_directories: root_inc,
  dependencies: [config_codec_dep, packed_dep])

consensus_values_lib = static_library('consensus_values', 'consensus.cpp',
  override_options: for_speed, include_directories: root_inc, dependencies: types_dep)
consensus_values_dep = declare_dependency(link_with: consensus_values_lib, include_directories: root_inc,
  dependencies: types_dep)
# The detector's conversation: values (used by its core, which knows no Cap'n Proto) and their codec.
gossip_lib = static_library('gossip', 'gossip.cpp', include_directories: root_inc, dependencies: types_dep)
gossip_dep = declare_dependency(link_with: gossip_lib, include_directories: root_inc, dependencies: types_dep)
gossip_codec_lib = static_library('gossip_codec', 'gossip_codec.cpp', include_directories: root_inc,
  dependencies: [gossip_dep, config_values_dep, capnp_guard_dep, packed_dep])
gossip_codec_dep = declare_dependency(link_with: gossip_codec_lib, include_directories: root_inc,
  dependencies: [gossip_dep, capnp_guard_dep, packed_dep])
consensus_codec_lib = static_library('consensus_codec', 'consensus_codec.cpp',
  override_options: for_speed, include_directories: root_inc, dependencies: [consensus_values_dep, capnp_guard_dep])
consensus_codec_dep = declare_dependency(link_with: consensus_codec_lib, include_directories: root_inc,
  dependencies: [consensus_values_dep, capnp_guard_dep])

# The conversation over the control socket.
console_codec_lib = static_library('console_codec', 'console/console.cpp', 'console/console_codec.cpp', 'console/answer_fields.cpp',
  'console/request_fields.cpp', 'console/status_fields.cpp',
    'console/bound_fields.cpp',
    'console/refusal_cause.cpp',
    'findings/catalog.cpp',
    'findings/published.cpp',
    'findings/text.cpp',
  'console/failovers.cpp', 'console/forecast.cpp', 'console/health.cpp', 'console/wait_reason.cpp',
    'events/event.cpp',
    'events/event_fields.cpp',
    'events/filter.cpp',
    'console/procedure_text.cpp',
    'events/outcome_text.cpp',
    'events/released.cpp',
    'events/text.cpp',
    'operations/cause_text.cpp',
    'operations/leave_text.cpp',
    'operations/remove_node_text.cpp',
    'operations/restart_text.cpp',
    'operations/revoke_ticket_text.cpp',
    'operations/rolling_update_text.cpp',
    'operations/switchover_text.cpp',
    'operations/text.cpp',
  include_directories: root_inc, dependencies: [command_dep, fmt_dep])
console_codec_dep = declare_dependency(link_with: console_codec_lib, include_directories: root_inc,
  dependencies: [command_dep, fmt_dep])

unit_tests += [['messages',
  files(
    'binding/binding.test.cpp',
    'capnp_guard.test.cpp',
    'command/command_pieces.test.cpp',
    'config/condition.test.cpp',
    'config/config_codec.test.cpp',
    'consensus_codec.test.cpp',
    'console/bound_fields.test.cpp',
    'console/console_codec.test.cpp',
    'findings/catalog.test.cpp',
    'events/event.test.cpp',
    'gossip_codec.test.cpp',
    'operations/codec.test.cpp',
    'types/types.test.cpp'),
  [config_values_dep, types_dep, capnp_guard_dep, config_codec_dep, command_dep, gossip_codec_dep, consensus_codec_dep,
    console_codec_dep]]]
