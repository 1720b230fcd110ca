# Cap'n Proto schemas, one file a conversation. To add one: write NAME.capnp here, add 'NAME' to `schemas`, and include
# <NAME.capnp.h> in the one .cpp that converts it (NAME_codec.cpp).
#
# The generated code is a library of its own, built without our warnings; its headers are system headers. Rules of a
# schema: a fixed file id and struct ids, namespace troupe::wire::NAME; fields are only ever appended, never retyped;
# lists that may grow fields are lists of structs. A Reader never leaves its codec (see messages/capnp_guard.hpp).
schemas = [
  'address',    # messages/address
  'address_tracking',
  'binding_test',
  'command',    # command::command
  'config',     # config::cluster
  'consensus',  # consensus::message
  'console',    # an operator's command and the daemon
  'console_parts',
  'formation',  # formation::message, genesis
  'gossip',     # the detector's
  'guard_test', # of capnp_guard.test.cpp
  'limits',     # annotations for messages/binding
  'operation',  # messages/operations, with one file for each kind
  'operation_common',
  'operation_leave',
  'operation_remove_node',
  'operation_restart',
  'operation_revoke_ticket',
  'operation_rolling_update',
  'operation_switchover',
  'outage',     # messages/outages
  'replication', # messages/replication
  'state',      # the cluster's records and snapshots
]

capnp = find_program('capnp')
capnpc_cpp = find_program('capnpc-c++')
schema_files = []
foreach s : schemas
  schema_files += files(s + '.capnp')
endforeach

schema_headers = []
foreach s : schemas
  # A custom_target rather than a generator(): the headers of a generator are private to one target.
  made = custom_target(s + '.capnp', input: s + '.capnp', output: [s + '.capnp.c++', s + '.capnp.h'],
    depend_files: schema_files, # one schema may import another
    command: [capnp, 'compile', '-o', capnpc_cpp.full_path() + ':@OUTDIR@',
              '--src-prefix=@CURRENT_SOURCE_DIR@', '@INPUT@'])
  schema_sources += made
  schema_headers += made[1]
endforeach
schema_directories = [include_directories('.', is_system: true)]
