// Tokens and the removal of a node. A join is a config_set that names its token, so it is ordered in the log with
// the token's revocation, expiry and other uses.
#include "actors/cluster/holdings.hpp"
#include "actors/cluster/operations/votes.hpp"
#include "actors/cluster/requests/directive_claims.hpp"
#include "actors/cluster/rules/rules.hpp"

namespace troupe::cluster::rules {

// The unusable token that was changed longest ago.
static std::optional<token_key> token_to_forget(const state& s) {
  std::optional<token_key> oldest;
  for (const auto& [key, token] : s.all<token_key>()) {
    if (token.value.state_at(s.now()) == command::token_state::valid) continue;
    if (!oldest || token.version < s.version_of(*oldest)) oldest = key;
  }
  return oldest;
}

refusal check(const state& s, const provenance& from, const command::token_created& c) {
  if (!from.by.user) return refusal::not_its_own;
  if (c.grant.is_for_api() && c.grant != command::token_grant{.api = c.grant.api}) return refusal::bad_config;
  if (s.find(token_key{command::id_of_token(c.key)}) != nullptr) return refusal::nothing_changes;
  if (c.lifetime.count() <= 0 || c.lifetime > c.grant.max_lifetime()) return refusal::too_large;
  return s.all<token_key>().size() < command::max_tokens || token_to_forget(s) ? refusal::none : refusal::too_large;
}

void effect(transaction& t, const provenance& from, const command::token_created& c) {
  if (t.now().all<token_key>().size() >= command::max_tokens) t.erase(token_to_forget(t.now()).value());
  t.put(token_key{command::id_of_token(c.key)}, {c.key, c.grant, t.now().now() + c.lifetime, *from.by.user});
}

refusal check(const state& s, const provenance&, const command::token_revoked& c) {
  const auto* token = s.find(token_key{c.id});
  if (token == nullptr) return refusal::no_directive;
  return token->value.revoked ? refusal::nothing_changes : refusal::none;
}

void effect(transaction& t, const provenance&, const command::token_revoked& c) {
  t.update(token_key{c.id}, [](token_record& token) { token.revoked = true; });
}

bool is_valid_token(const state& s, const command::token_id& id) {
  const auto* token = s.find(token_key{id});
  return token != nullptr && !token->value.grant.is_for_api() &&
         token->value.state_at(s.now()) == command::token_state::valid;
}

refusal check(const state& s, const provenance& from, const command::node_removal& c) {
  if (!from.by.user) return refusal::not_its_own;
  const auto* m = member_of(s, c.node);
  if (m == nullptr) return refusal::unknown_node;
  if (m->session != c.session || !is_present(*m)) return refusal::stale_if;
  return can_spare(s, c.node).obstacle ? refusal::few_voters : refusal::none;
}

// The node's ledger notifies its root. The standby is set at once, so that no other departure counts on this vote.
void effect(transaction& t, const provenance&, const command::node_removal& c) {
  put_claim(t, {command::directive_kind::standby, c.node.text}, {command::origin_kind::node_shutdown},
            {.owner = c.node.text, .note = "the node is being removed"});
}

} // namespace troupe::cluster::rules
