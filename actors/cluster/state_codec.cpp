#include "actors/cluster/state_codec.hpp"

#include "messages/command/record_codec.hpp"
#include "messages/wire_format.hpp"

namespace troupe::cluster {

byte_buffer encode_record(const record_view& record, std::uint32_t) {
  return canonical::encode_record(record);
}

byte_buffer encode_snapshot(const state& s) {
  std::vector<snapshot_entry> entries;
  entries.reserve(s.size());
  s.for_each([&](auto& key, auto& found) {
    entries.push_back({std::pair{&key, &found.value}, found.version, found.origin.why, found.origin.cause});
  });
  snapshot_header header{s.index(), s.now(), s.content()};
  return canonical::encode_entries(header, entries);
}

result<state> decode_snapshot(byte_view bytes) {
  restorer into;
  auto restore = [&](const snapshot_entry& e) {
    std::visit([&](auto view) { into.put(*view.first, *view.second, e.version, {e.why, e.cause}); }, e.record);
  };
  if (!has_canonical_marker(bytes)) return failure("malformed message: not a snapshot in the canonical form");
  auto header = canonical::decode_entries(bytes, restore);
  if (!header) return std::unexpected(header.error());
  auto s = into.finish(header->index, header->now);
  if (s.content() != header->content) return failure("malformed message: the digest does not match the records");
  if (!s.find(configuration_key{}) || !s.find(charter_key{}))
    return failure("malformed message: the snapshot has no configuration or charter");
  return s;
}

} // namespace troupe::cluster
