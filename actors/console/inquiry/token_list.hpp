// The join tokens for `troupe token list`.
#pragma once

#include "actors/cluster/state.hpp"
#include "messages/console/console.hpp"

namespace troupe::console {

// `now` is cluster time.
inline token_list list_tokens(const cluster::state& s, stamp now) {
  token_list out;
  for (const auto& [key, found] : s.all<cluster::token_key>()) {
    const auto& token = found.value;
    auto state = token.state_at(now);
    auto left = state == command::token_state::valid ? token.expires - now : stamp::duration{};
    out.tokens.push_back({key.id, state, token.grant, token.uses, left, cut(token.created_by, max_noted)});
  }
  return out;
}

} // namespace troupe::console
