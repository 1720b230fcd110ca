// A join token as the operator handles it: one word that needs no quoting in a shell.
#pragma once

#include "messages/types/result.hpp"
#include "transport/enrollment/protocol.hpp"

namespace troupe::transport::enrollment {

inline constexpr std::size_t max_contacts = 3;
inline constexpr std::string_view token_prefix = "troupe1_";

struct contact {
  endpoint address{};
  fingerprint key{};
  bool operator==(const contact&) const = default;
};

// The first bytes of a lineage. It catches a token of another cluster, and has no part in authentication.
using cluster_tag = std::array<std::byte, 6>;
cluster_tag tag_of(const lineage_id& lineage);

struct join_token {
  std::array<std::byte, 16> secret{};
  cluster_tag cluster{};
  std::vector<contact> contacts{}; // 1 to max_contacts
  [[nodiscard]] identity key_pair() const;
  bool operator==(const join_token&) const = default;
};

std::string text_of(const join_token& token);
result<join_token> parse_token(std::string_view text); // errors do not repeat the text

} // namespace troupe::transport::enrollment
