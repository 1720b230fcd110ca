// A node's signed statement that another node is a member of its cluster.
//
// A node that is restored to a state from before a peer joined rejects that peer, and so never learns that its log has
// forked. The peer therefore keeps a certificate from it, and sends it back while their link is down. The issuer needs
// only its own key to verify it.
#pragma once

#include "transport/identity.hpp"

#include <optional>

namespace troupe::links {

inline constexpr std::size_t max_certificate_size = 256;

struct member_certificate {
  lineage_id lineage{};
  log_index version{}; // of the issuer's configuration
  public_key issuer{};
  node_name member{};
  public_key key{};
  transport::signature signature{};
  bool operator==(const member_certificate&) const = default;
};

[[nodiscard]] member_certificate issue_certificate(const transport::identity& issuer, const lineage_id& lineage,
                                                   log_index version, const node_name& member, const public_key& key);
[[nodiscard]] bool is_authentic(const member_certificate& c);

// The encoding is a complete datagram. It arrives unauthenticated, so it does not use Cap'n Proto.
[[nodiscard]] byte_buffer encode(const member_certificate& c);
[[nodiscard]] bool is_certificate(byte_view datagram);
[[nodiscard]] std::optional<member_certificate> parse_certificate(byte_view datagram);

} // namespace troupe::links
