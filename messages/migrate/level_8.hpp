// Decoders for the encodings of levels up to 8. Nothing here writes these forms, but they still arrive:
//
// - Old journals, snapshots and genesis files have them, and so do the commands that the state keeps for alerts.
// - Version 0.4.0 sends a configuration, a command or a genesis in this form whenever the form can hold it.
//
// Only the codec entry points and tools/migrate include this header (tests/source_rules.py lists them).
#pragma once

#include "messages/command/snapshot.hpp"

#include <capnp/any.h>

namespace troupe::config::level_8 {
result<cluster> decode_cluster(byte_view bytes);
cluster embedded_cluster(capnp::AnyPointer::Reader from); // throws `malformed`
} // namespace troupe::config::level_8

namespace troupe::command::level_8 {
result<command> decode(byte_view bytes);
} // namespace troupe::command::level_8

namespace troupe::formation::level_8 {
result<genesis> decode_genesis(byte_view bytes);
genesis embedded_genesis(capnp::AnyPointer::Reader from); // throws `malformed`
} // namespace troupe::formation::level_8

namespace troupe::cluster::level_8 {
// The digest in the header covers the old encoding of the records, so it cannot be verified.
result<snapshot_header> decode_entries(byte_view bytes, const entry_sink& sink);
} // namespace troupe::cluster::level_8
