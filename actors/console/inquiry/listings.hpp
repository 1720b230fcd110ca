// The answers that only list a part of the state. Pure.
#pragma once

#include "actors/cluster/state.hpp"
#include "messages/console/console.hpp"
#include "messages/types/result.hpp"

namespace troupe::console {

// The configurations that the cluster keeps, as its operators see them.
// Version 0 comes with the forming of the cluster, which is no command; the first one follows it within moments. Unset:
// this history does not reach back so far.
std::optional<stamp> formed_at(const std::vector<event>& history);
version_line active_version(const cluster::state& s); // without its note and changes
version_list list_versions(const cluster::state& s, std::optional<stamp> formed = {});
// One that is in force no more; an error says which there are.
result<config_answer> find_version(const cluster::state& s, log_index version);

// Operations in the answers to `troupe status` and `troupe operation`.
// `now` is cluster time.
operation_list list_operations(const cluster::state& s, log_index only, stamp now);
void add_operations(cluster_status& out, const cluster::state& s, stamp now);

// The tokens for `troupe token list`, and for the check of an API token. `now` is cluster time.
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

// The part of the state that `troupe backup` saves.
backup_data backup_of(const cluster::state& s);

// `now` is cluster time.
outage_list outage_listing(const cluster::state& s, stamp now, const ask_history& asked, bool has_quorum);

} // namespace troupe::console
