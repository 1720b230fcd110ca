#include "transport/enrollment/protocol.hpp"

#include "transport/enrollment/fields.hpp"

#include <sodium.h>

namespace troupe::transport::enrollment {

namespace protocol_detail {

// In the place of the handshake's message_type. Daemons without enrollment reject these as malformed.
enum class type : std::uint8_t { request = 16, challenge, reply };
constexpr std::size_t signature_size = sizeof(signature);
constexpr std::string_view by_token = "troupe join 1: token", by_node = "troupe join 1: node",
                           by_sponsor = "troupe join 1: sponsor";

std::array<std::byte, preamble_size> preamble(type of) {
  std::array<std::byte, preamble_size> out{};
  out[4] = std::byte{handshake_version};
  out[5] = static_cast<std::byte>(of);
  return out;
}

bool has_type(byte_view data, type of) {
  return data.size() >= preamble_size && std::ranges::equal(data.first(preamble_size), preamble(of));
}

// The fields between the preamble and the signatures. Empty if the message cannot be of this type.
byte_view fields_of(byte_view data, type of, std::size_t signatures) {
  auto frame = preamble_size + signatures * signature_size;
  if (!has_type(data, of) || data.size() < frame || data.size() > max_datagram) return {};
  return data.subspan(preamble_size, data.size() - frame);
}

void append_signature(field_writer& w, std::string_view context, const identity& signer) {
  w.bytes(signer.sign(digest_of({view_of(context), w.out})));
}

bool ends_with_signature(byte_view data, std::string_view context, const public_key& signer) {
  signature found{};
  std::ranges::copy(data.last(signature_size), found.begin());
  return verify(signer, digest_of({view_of(context), data.first(data.size() - signature_size)}), found);
}

void write_node(field_writer& w, const pinned_node& node) {
  w.text(node.name.text);
  w.bytes(node.key.bytes);
  w.small(node.addresses.size());
  for (const auto& at : node.addresses) w.address(at);
}

pinned_node read_node(field_parser& in) {
  pinned_node node;
  node.name = node_name{in.text(max_wire_name)};
  in.bytes(node.key.bytes);
  node.addresses.resize(in.small(1, max_node_addresses));
  for (auto& at : node.addresses) at = in.address();
  return node;
}

} // namespace protocol_detail

using namespace protocol_detail;

fingerprint fingerprint_of(const public_key& key) {
  return short_digest_of(key.bytes);
}

std::string_view name_of(verdict v) {
  constexpr std::string_view names[] = {"admitted",   "unavailable", "token-expired", "token-revoked",
                                        "token-used", "not-granted", "name-taken",    "unsuitable"};
  static_assert(std::size(names) == static_cast<std::size_t>(verdict::unsuitable) + 1);
  return names[static_cast<std::size_t>(v)];
}

byte_buffer encode(const request& r, const identity& token, const identity& node) {
  field_writer w;
  w.bytes(preamble(type::request));
  w.bytes(r.token.bytes);
  w.bytes(r.sponsor);
  w.bytes(r.nonce);
  w.bytes(r.cookie);
  write_node(w, r.who.node);
  w.small(static_cast<std::size_t>(r.who.role));
  w.text(r.who.site);
  put_le(w.out, r.who.level);
  append_signature(w, by_node, node);
  append_signature(w, by_token, token);
  return w.out;
}

byte_buffer encode(const cookie_challenge& c) {
  field_writer w;
  w.bytes(preamble(type::challenge));
  w.bytes(c.to);
  w.bytes(c.cookie);
  return w.out;
}

byte_buffer encode(const reply& r, const request_id& to, const identity& sponsor) {
  auto detail = r.detail.substr(0, max_detail);
  for (auto& c : detail)
    if (c < ' ' || c > '~') c = ' ';
  field_writer w;
  w.bytes(preamble(type::reply));
  w.bytes(to);
  w.bytes(sponsor.key().bytes);
  w.small(static_cast<std::size_t>(r.result));
  w.text(detail);
  w.small(r.seeds.size());
  for (const auto& seed : r.seeds) write_node(w, seed);
  append_signature(w, by_sponsor, sponsor);
  TROUPE_ASSERT(w.out.size() <= max_datagram, "the reply does not fit in a datagram");
  return w.out;
}

bool is_request(byte_view data) {
  return has_type(data, type::request);
}

std::optional<request> parse_request(byte_view data) {
  field_parser in(fields_of(data, type::request, 2));
  request r;
  in.bytes(r.token.bytes);
  in.bytes(r.sponsor);
  in.bytes(r.nonce);
  in.bytes(r.cookie);
  r.who.node = read_node(in);
  r.who.role = static_cast<command::node_role>(in.small(0, static_cast<std::size_t>(command::node_role::light)));
  r.who.site = in.text(max_wire_name);
  r.who.level = in.number<std::uint32_t>();
  return in.complete() ? std::optional(std::move(r)) : std::nullopt;
}

// A key outside the main subgroup can sign, but secrets could not be encrypted for it.
bool is_authentic(const request& parsed, byte_view data) {
  const auto& key = parsed.who.node.key;
  return ends_with_signature(data, by_token, parsed.token) &&
         ends_with_signature(data.first(data.size() - signature_size), by_node, key) &&
         crypto_core_ed25519_is_valid_point(raw(key.bytes.data())) == 1;
}

std::optional<cookie_challenge> parse_cookie_challenge(byte_view data) {
  field_parser in(fields_of(data, type::challenge, 0));
  cookie_challenge c;
  in.bytes(c.to);
  in.bytes(c.cookie);
  return in.complete() ? std::optional(c) : std::nullopt;
}

std::optional<signed_reply> parse_reply(byte_view data) {
  field_parser in(fields_of(data, type::reply, 1));
  signed_reply r;
  in.bytes(r.to);
  in.bytes(r.sponsor.bytes);
  r.what.result = static_cast<verdict>(in.small(0, static_cast<std::size_t>(verdict::unsuitable)));
  r.what.detail = in.text(max_detail);
  r.what.seeds.resize(in.small(0, max_seeds));
  for (auto& seed : r.what.seeds) seed = read_node(in);
  if (!in.complete() || !ends_with_signature(data, by_sponsor, r.sponsor)) return std::nullopt;
  return r;
}

} // namespace troupe::transport::enrollment
