// The tokens for `troupe token list`, and for the check of an API token. `now` is cluster time.
#pragma once

#include "actors/cluster/state.hpp"
#include "messages/console/console.hpp"

namespace troupe::console {

inline token_line line_of_token(const command::token_id& id, const cluster::token_record& token, stamp now) {
  auto state = token.state_at(now);
  auto left = state == command::token_state::valid ? token.expires - now : stamp::duration{};
  return {id, state, token.grant, token.uses, left, cut(token.created_by, max_noted)};
}

inline token_list list_tokens(const cluster::state& s, stamp now) {
  token_list out;
  for (const auto& [key, found] : s.all<cluster::token_key>())
    out.tokens.push_back(line_of_token(key.id, found.value, now));
  return out;
}

// Empty unless an API token has exactly this key.
inline token_list find_api_token(const cluster::state& s, stamp now, const public_key& key) {
  const auto id = command::id_of_token(key);
  const auto* found = s.find(cluster::token_key{id});
  if (found == nullptr || found->value.key != key || !found->value.grant.is_for_api()) return {};
  return {{line_of_token(id, found->value, now)}};
}

} // namespace troupe::console
