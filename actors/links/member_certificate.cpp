#include "actors/links/member_certificate.hpp"

#include "messages/config/config.hpp"
#include "transport/enrollment/fields.hpp"
#include "transport/handshake_messages.hpp"

#include <algorithm>

namespace troupe::links {

namespace certificate_detail {

// Like that of a handshake message, with a type that neither the handshake nor enrollment uses.
constexpr std::array<std::byte, transport::preamble_size> preamble{
    std::byte{}, std::byte{}, std::byte{}, std::byte{}, std::byte{transport::handshake_version}, std::byte{32}};

byte_buffer with_fields(byte_view prefix, const member_certificate& c) {
  transport::enrollment::field_writer w;
  w.bytes(prefix);
  w.bytes(c.lineage.bytes);
  put_le(w.out, c.version.value);
  w.bytes(c.issuer.bytes);
  w.text(c.member.text);
  w.bytes(c.key.bytes);
  return std::move(w.out);
}

byte_buffer signed_text(const member_certificate& c) {
  return with_fields(view_of("troupe member certificate 1"), c);
}

} // namespace certificate_detail

member_certificate issue_certificate(const transport::identity& issuer, const lineage_id& lineage, log_index version,
                                     const node_name& member, const public_key& key) {
  member_certificate c{lineage, version, issuer.key(), member, key};
  c.signature = issuer.sign(certificate_detail::signed_text(c));
  return c;
}

bool is_authentic(const member_certificate& c) {
  return transport::verify(c.issuer, certificate_detail::signed_text(c), c.signature);
}

byte_buffer encode(const member_certificate& c) {
  auto out = certificate_detail::with_fields(certificate_detail::preamble, c);
  for (auto b : c.signature) out.push_back(b);
  TROUPE_ASSERT(out.size() <= max_certificate_size, "node names are limited");
  return out;
}

bool is_certificate(byte_view datagram) {
  using certificate_detail::preamble;
  return datagram.size() >= preamble.size() && std::ranges::equal(datagram.first(preamble.size()), preamble);
}

std::optional<member_certificate> parse_certificate(byte_view datagram) {
  if (!is_certificate(datagram) || datagram.size() > max_certificate_size) return std::nullopt;
  transport::enrollment::field_parser in(datagram.subspan(certificate_detail::preamble.size()));
  member_certificate c;
  in.bytes(c.lineage.bytes);
  c.version = log_index{in.number<std::uint64_t>()};
  in.bytes(c.issuer.bytes);
  c.member = node_name{in.text(config::max_name)};
  in.bytes(c.key.bytes);
  in.bytes(c.signature);
  return in.complete() ? std::optional(std::move(c)) : std::nullopt;
}

} // namespace troupe::links
