#include "actors/cluster/state_codec.hpp"

#include "messages/command/record_codec.hpp"
#include "messages/wire_format.hpp"

namespace troupe::cluster {

byte_buffer encode_snapshot(const state& s) {
  std::vector<snapshot_entry> entries;
  entries.reserve(s.size());
  s.for_each([&](auto& key, auto& found) {
    entries.push_back({std::pair{&key, &found.value}, found.version, found.origin.why, found.origin.cause});
  });
  return canonical::encode_entries({s.index(), s.now(), s.content()}, entries);
}

result<restored_snapshot> restore_snapshot(byte_view bytes, entry_decoder decode_entries) {
  restorer into;
  auto header = decode_entries(bytes, [&](const snapshot_entry& e) {
    std::visit([&](auto view) { into.put(*view.first, *view.second, e.version, {e.why, e.cause}); }, e.record);
  });
  if (!header) return std::unexpected(header.error());
  auto s = into.finish(header->index, header->now);
  if (!s.find(configuration_key{}) || !s.find(charter_key{}))
    return failure("malformed message: the snapshot has no configuration or charter");
  return restored_snapshot{std::move(s), header->content};
}

result<state> decode_snapshot(byte_view bytes) {
  if (!has_canonical_marker(bytes)) return failure("malformed message: the snapshot is not in the canonical encoding");
  auto read = restore_snapshot(bytes, canonical::decode_entries);
  if (!read) return std::unexpected(read.error());
  if (read->content.content() != read->claimed) return failure("malformed message: the digest does not match the records");
  return std::move(read->content);
}

} // namespace troupe::cluster
