// Records as bytes (for the digest) and the whole state as a snapshot (for the journal's folder and for a node that
// is far behind).
#pragma once

#include "actors/cluster/state.hpp"
#include "messages/command/snapshot.hpp"
#include "messages/types/result.hpp"

namespace troupe::cluster {

// Equal records have equal bytes at one level.
byte_buffer encode_record(const record_view& record, std::uint32_t level);

byte_buffer encode_snapshot(const state& s);

// Refuses what is damaged, of another format, or does not have the digest it claims.
result<state> decode_snapshot(byte_view bytes);

} // namespace troupe::cluster
