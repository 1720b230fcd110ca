#include "actors/node/charter_files.hpp"

#include "messages/config/config_codec.hpp"
#include "messages/types/digest.hpp"

#include <algorithm>
#include <sstream>

namespace troupe::node {

namespace {

constexpr std::uint32_t imported_mark = 1000; // added to the level in the file

env::disk_request replace_whole(const std::string& name, const byte_buffer& content) {
  auto temporary = name + ".new";
  auto sum = digest_of({content});
  byte_buffer whole(sum.begin(), sum.end());
  whole.insert(whole.end(), content.begin(), content.end());
  env::disk_request request{env::remove_file{temporary}, env::write_at{temporary, 0, std::move(whole)},
                            env::sync_file{temporary}, env::rename_to{temporary, name}};
  request.emplace_back(env::sync_folder{});
  return request;
}

// What replace_whole was given; nullopt: damaged.
std::optional<byte_buffer> checked(const byte_buffer& whole) {
  digest sum{};
  if (whole.size() < sum.size()) return std::nullopt;
  byte_buffer content(whole.begin() + static_cast<std::ptrdiff_t>(sum.size()), whole.end());
  std::copy_n(whole.begin(), sum.size(), sum.begin());
  return sum == digest_of({content}) ? std::optional(std::move(content)) : std::nullopt;
}

// The lineage, the index, and the encoded configuration.
std::optional<saved_members> parse_members(const byte_buffer& whole) {
  saved_members out;
  const auto lineage_size = out.lineage.bytes.size(), header_size = lineage_size + sizeof out.since.value;
  const auto content = checked(whole);
  if (!content || content->size() < header_size) return std::nullopt;
  std::copy_n(content->begin(), lineage_size, out.lineage.bytes.begin());
  out.since = log_index{get_le<std::uint64_t>(*content, lineage_size)};
  auto nodes = config::decode_cluster(byte_view(*content).subspan(header_size));
  if (!nodes) return std::nullopt;
  out.nodes = std::move(*nodes);
  return out;
}

} // namespace

env::disk_request read_charter() {
  return {env::read_all{genesis_file}, env::read_all{reservation_file}, env::read_all{members_file}};
}

charter_on_disk parse_charter(const env::disk_answer& answer) {
  charter_on_disk out;
  if (answer.found.at(0)) {
    auto content = checked(answer.results.at(0));
    auto read = content ? formation::decode_genesis(*content) : failure("checksum mismatch");
    if (read) out.formed = std::move(*read);
    else out.damage = "the file genesis is damaged: " + read.error().text;
    if (out.formed) out.formed->level %= imported_mark;
  }
  if (answer.found.at(1)) {
    auto content = checked(answer.results.at(1));
    if (content && content->size() == 8) out.reserved = journal_id{get_le<std::uint64_t>(*content, 0)};
    else out.damage += out.damage.empty() ? "the file reservation is damaged" : "; so is the file reservation";
  }
  if (out.formed && answer.found.at(2)) {
    out.members = parse_members(answer.results.at(2));
    if (!out.members) out.damage += out.damage.empty() ? "the file members is damaged" : "; so is the file members";
    else if (out.members->lineage != out.formed->lineage) out.members.reset(); // from before `troupe recover`
  }
  return out;
}

env::disk_request write_genesis(const genesis& g, const std::string& file) {
  return replace_whole(file, formation::encode_genesis(g));
}

env::disk_request shut_out_older_daemons(genesis g) {
  g.level += imported_mark;
  return write_genesis(g);
}

env::disk_request write_reservation(journal_id journal) {
  byte_buffer content;
  put_le(content, journal.value);
  return replace_whole(reservation_file, content);
}

env::disk_request write_members(const saved_members& members) {
  byte_buffer content(members.lineage.bytes.begin(), members.lineage.bytes.end());
  put_le(content, members.since.value);
  const auto nodes = config::encode(members.nodes);
  content.insert(content.end(), nodes.begin(), nodes.end());
  return replace_whole(members_file, content);
}

env::disk_request write_overrides(const address::stand_in_overrides& overrides) {
  std::string text;
  for (const auto& [resource, serves] : overrides.serves) text += resource.text + (serves ? " on\n" : " off\n");
  const auto bytes = std::as_bytes(std::span(text));
  return replace_whole(overrides_file, {bytes.begin(), bytes.end()});
}

std::optional<address::stand_in_overrides> parse_overrides(const byte_buffer& whole) {
  const auto content = checked(whole);
  if (!content) return std::nullopt;
  address::stand_in_overrides out;
  std::istringstream lines(std::string(reinterpret_cast<const char*>(content->data()), content->size()));
  for (std::string name, word; lines >> name >> word;) out.serves[resource_name{name}] = word == "on";
  return out;
}

} // namespace troupe::node
