// Records and snapshots (schema/state.capnp). actors/cluster/state_codec.hpp is the entry point.
#pragma once

#include "messages/command/snapshot.hpp"

namespace troupe::cluster::canonical {

byte_buffer encode_record(const record_view& record);
byte_buffer encode_entries(const snapshot_header& header, const std::vector<snapshot_entry>& entries);
result<snapshot_header> decode_entries(byte_view bytes, const entry_sink& sink);

} // namespace troupe::cluster::canonical
