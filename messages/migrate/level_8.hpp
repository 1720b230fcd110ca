// Decoders for the encodings of levels up to 8. Nothing here writes these forms, but they still arrive:
//
// - Old journals, snapshots and genesis files have them, and so do the commands that the state keeps for alerts.
// - Version 0.4.0 sends a configuration, a command or a genesis in this form whenever the form can hold it.
//
// The current schemas of commands, records and the genesis extend the old ones, so their decoders read most of the old
// forms. Only the differences are here. The configuration has another layout throughout.
//
// Only the codec entry points and tools/migrate include this header (tests/source_rules.py lists them).
#pragma once

#include "messages/command/snapshot.hpp"

#include <capnp/any.h>

namespace troupe::config::level_8 {
// These throw `malformed`.
cluster cluster_from(capnp::AnyStruct::Reader r);
resource resource_from(capnp::AnyStruct::Reader r);
} // namespace troupe::config::level_8

namespace troupe::command::level_8 {
result<command> decode(byte_view bytes);
// The note of a maintenance that the revocation of a ticket has caused names the ticket. Empty: this note names none.
std::string ticket_in_note(directive_kind kind, const std::string& note);
} // namespace troupe::command::level_8

namespace troupe::cluster::level_8 {
// The digest in the header covers the old encoding of the records, so it cannot be verified.
result<snapshot_header> decode_entries(byte_view bytes, const entry_sink& sink);
} // namespace troupe::cluster::level_8
