// Commands and records for adding and removing nodes. transport/enrollment/protocol.hpp describes the protocol.
#pragma once

#include "messages/types/bytes.hpp"
#include "messages/types/ids.hpp"
#include "messages/types/time.hpp"

#include <string>
#include <string_view>

namespace troupe::command {

inline constexpr std::size_t max_tokens = 64; // including those that can no longer be used
inline constexpr std::chrono::hours max_token_lifetime{24 * 7};
inline constexpr std::chrono::hours max_api_token_lifetime{24 * 365};

enum class node_role : std::uint8_t { full, witness, light };
constexpr std::string_view name_of(node_role role) {
  return role == node_role::witness ? "witness" : role == node_role::light ? "light" : "full";
}

using token_id = label<struct token_id_tag>;
inline token_id id_of_token(const public_key& key) {
  return token_id{to_hex(byte_view(key.bytes).first(5))};
}

// What the holder of a token may do.
struct token_grant {
  node_role role{};           // `full` allows the other roles too
  node_name node{};           // empty: any name that is free
  std::uint32_t max_uses = 0; // 0: no limit
  // The name of an API token, which [access] lists as @NAME. Such a token admits no node, and has no other field set.
  std::string api{};
  [[nodiscard]] bool is_for_api() const { return !api.empty(); }
  [[nodiscard]] std::chrono::hours max_lifetime() const {
    return is_for_api() ? max_api_token_lifetime : max_token_lifetime;
  }
  bool operator==(const token_grant&) const = default;
};

struct token_created {
  public_key key{}; // only the token's holder has the private key
  token_grant grant{};
  std::chrono::milliseconds lifetime{};
  bool operator==(const token_created&) const = default;
};

struct token_revoked {
  token_id id{};
  bool operator==(const token_revoked&) const = default;
};

// Tells a daemon to shut down gracefully and to stay down. It writes no record, so its sender repeats it if necessary.
struct node_removal {
  node_name node{};
  session_id session{};
  bool operator==(const node_removal&) const = default;
};

enum class token_state : std::uint8_t { valid, expired, revoked, used };
constexpr std::string_view name_of(token_state state) {
  constexpr std::string_view names[] = {"valid", "expired", "revoked", "used"};
  return names[static_cast<std::size_t>(state)];
}

} // namespace troupe::command

namespace troupe::cluster {

struct token_key {
  command::token_id id{};
  auto operator<=>(const token_key&) const = default;
};

// The record outlives the token's validity, so that its holder learns why a join fails.
struct token_record {
  public_key key{};
  command::token_grant grant{};
  stamp expires{}; // cluster time
  std::string created_by{};
  std::uint32_t uses = 0;
  bool revoked = false;

  [[nodiscard]] command::token_state state_at(stamp now) const {
    if (revoked) return command::token_state::revoked;
    if (grant.max_uses != 0 && uses >= grant.max_uses) return command::token_state::used;
    return now < expires ? command::token_state::valid : command::token_state::expired;
  }
  bool operator==(const token_record&) const = default;
};

} // namespace troupe::cluster
