// The protocol by which `troupe join` (the applicant) asks a member (the sponsor) to add its node.
//
// A token's secret is the seed of an Ed25519 key pair, of which the cluster stores only the public key. The token also
// has the addresses and key fingerprints of some sponsors. All messages are datagrams on the cluster port:
//
//   request    A -> S   token key, sponsor fingerprint, nonce, cookie, the new node; signed by the token and the node
//   challenge  S -> A   request id, cookie; if the token key is known and the request has no valid cookie
//   reply      S -> A   request id, sponsor key, verdict, seeds; signed by the sponsor
//
// The request id is a digest of the whole request. The applicant sends new requests until a verdict is final.
//
//   - No message contains a secret, so none is encrypted. The daemon then connects with the ordinary handshake.
//   - The token's signature covers the new node, so an observer cannot substitute another key, name or role.
//   - The node's signature proves possession of its key, so a repeated request can be recognized safely.
//   - The cookie binds a request to one source address for a minute, during which the sponsor remembers its id.
//   - Only a sponsor that the token pins can answer, and its reply fits only one request.
//   - A challenge is shorter than a request, so a forged source address amplifies nothing.
//
// Rejected: to send the secret over an encrypted stream. The sponsor would learn it, and would have to do a key
// exchange and keep a connection for a stranger.
#pragma once

#include "messages/command/enrollment.hpp"
#include "messages/types/digest.hpp"
#include "transport/handshake_messages.hpp"

namespace troupe::transport::enrollment {

inline constexpr std::size_t max_node_addresses = 8;
// These keep a reply within max_datagram. A reply has either seeds or a detail.
inline constexpr std::size_t max_seeds = 7, max_seed_addresses = 2, max_detail = 900;

using fingerprint = short_digest;
using request_id = short_digest;
fingerprint fingerprint_of(const public_key& key);

struct applicant {
  pinned_node node{};
  command::node_role role{};
  std::string site{};
  std::uint32_t level = 0; // the highest that its programs support
  bool operator==(const applicant&) const = default;
};

struct request {
  public_key token{};
  fingerprint sponsor{};
  std::array<std::byte, 16> nonce{};
  transport::cookie cookie{};
  applicant who{};
  bool operator==(const request&) const = default;
};

struct cookie_challenge {
  request_id to{};
  transport::cookie cookie{};
};

enum class verdict : std::uint8_t {
  admitted, // by this request or an earlier one
  retry,
  token_expired,
  token_revoked,
  token_used,
  not_granted, // the token does not allow the role or the name
  name_taken,
  unsuitable, // for example, its address is in use
};
std::string_view name_of(verdict v);

struct reply {
  verdict result{};
  std::string detail{};
  std::vector<pinned_node> seeds{};
  bool operator==(const reply&) const = default;
};

struct signed_reply {
  request_id to{};
  public_key sponsor{};
  reply what{};
};

byte_buffer encode(const request& r, const identity& token, const identity& node);
byte_buffer encode(const cookie_challenge& c);
byte_buffer encode(const reply& r, const request_id& to, const identity& sponsor);

[[nodiscard]] bool is_request(byte_view data);        // by its preamble alone
std::optional<request> parse_request(byte_view data); // does not check the signatures
[[nodiscard]] bool is_authentic(const request& parsed, byte_view data);
std::optional<cookie_challenge> parse_cookie_challenge(byte_view data);
std::optional<signed_reply> parse_reply(byte_view data); // checks the signature; the caller checks the key

} // namespace troupe::transport::enrollment
