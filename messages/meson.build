# What nodes say: value types, schemas, one codec, limits. Depends on nothing of ours.

types_sources += files(
  'types/assert.cpp',
  'types/bytes.cpp',
  'types/calendar.cpp',
  'types/digest.cpp',
  'types/printable.cpp',
  'types/random.cpp',
  'types/utf8.cpp',
  'types/voter.cpp',
)
values_sources += files(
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
  'command/attribute_forms.cpp',
  'command/command.cpp',
  'command/outcome.cpp',
  'consensus.cpp',
  'gossip.cpp',
)
log_codec_sources += files(
  'capnp_guard.cpp',
  'wire_format.cpp',
  'packed.cpp',
  'command/command_codec.cpp',
  'command/command_pieces.cpp',
  'command/genesis_codec.cpp',
  'command/record_decode.cpp',
  'command/record_encode.cpp',
  'command/updates_wire.cpp',
  'command/procedures_wire.cpp',
  'command/findings_wire.cpp',
  'gossip_codec.cpp',
  'consensus_codec.cpp',
  'binding/layout.cpp',
  'config/config_codec.cpp',
  'operations/codec.cpp',
  'address/codec.cpp',
)
codec_sources += files(
  'console/console.cpp',
  'console/console_codec.cpp',
  'console/answer_fields.cpp',
  'console/request_fields.cpp',
  'console/status_fields.cpp',
  'console/bound_fields.cpp',
  'console/failovers.cpp',
  'console/forecast.cpp',
  'console/health.cpp',
  'console/wait_reason.cpp',
  'events/event.cpp',
  'events/event_fields.cpp',
  'events/filter.cpp',
  'console/procedure_text.cpp',
  'events/outcome_text.cpp',
  'events/released.cpp',
  'events/text.cpp',
)
operation_sources += files(
  'causes/catalog.cpp',
  'console/refusal_cause.cpp',
  'operations/cause_text.cpp',
  'operations/leave_text.cpp',
  'operations/remove_node_text.cpp',
  'operations/restart_text.cpp',
  'operations/revoke_ticket_text.cpp',
  'operations/rolling_update_text.cpp',
  'operations/switchover_text.cpp',
  'operations/text.cpp',
  'operations/progress.cpp',
)
status_sources += files('findings/catalog.cpp', 'findings/published.cpp', 'findings/text.cpp', 'findings/queries.cpp')

# Cap'n Proto: schema/meson.build lists the schemas; capnp_guard.hpp is the door between bytes and values.
subdir('schema')

subdir('legacy')

unit_tests += [['base', files(
  'binding/binding.test.cpp',
  'capnp_guard.test.cpp',
  'causes/catalog.test.cpp',
  'command/command_pieces.test.cpp',
  'config/condition.test.cpp',
  'config/config_codec.test.cpp',
  'consensus_codec.test.cpp',
  'console/bound_fields.test.cpp',
  'console/console_codec.test.cpp',
  'findings/catalog.test.cpp',
  'frozen/commands.test.cpp',
  'frozen/records.test.cpp',
  'events/event.test.cpp',
  'gossip_codec.test.cpp',
  'operations/codec.test.cpp',
  'types/backoff.test.cpp',
  'types/text.test.cpp',
  'types/types.test.cpp',
)]]
