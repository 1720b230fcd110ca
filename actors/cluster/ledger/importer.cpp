#include "actors/cluster/ledger/importer.hpp"

#include "actors/cluster/state_codec.hpp"

namespace troupe::cluster {

result<state> read_any_snapshot(byte_view bytes, importer* old_data) {
  auto read = decode_snapshot(bytes);
  const bool is_supported = read && read->constitution().level >= oldest_level;
  return is_supported || old_data == nullptr ? std::move(read) : old_data->read_snapshot(bytes);
}

result<state> read_import(const state& before, byte_view snapshot) {
  auto read = decode_snapshot(snapshot);
  if (read && (read->index() != before.index().next() || read->constitution().lineage != before.constitution().lineage))
    return failure("it does not continue this log");
  return read;
}

} // namespace troupe::cluster
