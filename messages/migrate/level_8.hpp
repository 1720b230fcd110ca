// The encodings of levels up to 8. They are frozen: digests at these levels cover the raw bytes, which depend on the
// size of each struct and on the order in which its pointers are set. Never add a field or reorder a statement here.
//
// Only the codec entry points include this header (tests/source_rules.py lists them). The encoders omit anything that
// level 8 cannot express, so a new value must first pass config::can_encode() or command::can_encode().
#pragma once

#include "messages/command/snapshot.hpp"

#include <capnp/any.h>

namespace troupe::config::legacy {
byte_buffer encode(const cluster& c);
result<cluster> decode_cluster(byte_view bytes);
void embed(capnp::AnyPointer::Builder to, const cluster& c);
cluster embedded_cluster(capnp::AnyPointer::Reader from); // throws `malformed`
} // namespace troupe::config::legacy

namespace troupe::command::legacy {
byte_buffer encode(const command& c);
result<command> decode(byte_view bytes);
} // namespace troupe::command::legacy

namespace troupe::formation::legacy {
byte_buffer encode_genesis(const genesis& g);
result<genesis> decode_genesis(byte_view bytes);
void embed(capnp::AnyPointer::Builder to, const genesis& g);
genesis embedded_genesis(capnp::AnyPointer::Reader from); // throws `malformed`
} // namespace troupe::formation::legacy

namespace troupe::cluster::legacy {
byte_buffer encode_record(const record_view& record);
byte_buffer encode_entries(const snapshot_header& header, const std::vector<snapshot_entry>& entries);
result<snapshot_header> decode_entries(byte_view bytes, const entry_sink& sink);
} // namespace troupe::cluster::legacy
