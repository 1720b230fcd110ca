// The whole state as a snapshot: for the journal's folder, and for a node that is far behind.
#pragma once

#include "actors/cluster/state.hpp"
#include "messages/command/snapshot.hpp"
#include "messages/types/result.hpp"

namespace troupe::cluster {

byte_buffer encode_snapshot(const state& s);

// Refuses what is damaged, of another format, or does not have the digest it claims.
result<state> decode_snapshot(byte_view bytes);

// The same with any decoder of records. The caller decides whether the digest has to match.
struct restored_snapshot {
  state content;
  digest claimed;
};
using entry_decoder = result<snapshot_header> (*)(byte_view, const entry_sink&);
result<restored_snapshot> restore_snapshot(byte_view bytes, entry_decoder decode_entries);

} // namespace troupe::cluster
