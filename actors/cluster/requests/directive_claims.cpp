#include "actors/cluster/requests/directive_claims.hpp"

#include "actors/cluster/rules/rules.hpp"

#include <algorithm>
#include <array>

namespace troupe::cluster {

namespace claim_detail {

using command::directive_kind;
using command::origin_kind;

// Among claims with the same effect, `status` and `why` name the earliest of these.
constexpr std::array display_order{origin_kind::operator_request, origin_kind::failure_policy, origin_kind::site,
                                   origin_kind::ticket,           origin_kind::former_group,   origin_kind::operation,
                                   origin_kind::shutdown_lock,    origin_kind::node_shutdown};
static_assert(display_order.size() == static_cast<std::size_t>(command::last_origin_kind) + 1);

// The lowest value is effective.
int precedence(directive_kind kind, const directive& claim) {
  switch (kind) {
  case directive_kind::target_role: return static_cast<int>(claim.role);
  case directive_kind::ban: return claim.role == config::role::promoted ? 1 : 0;
  case directive_kind::move: return claim.origin.kind == origin_kind::operation ? 0 : 1;
  default: return 0;
  }
}

std::vector<directive> copy_claims(const state& s, const directive_key& key) {
  const auto* found = s.find(key);
  if (found == nullptr) return {};
  auto effective = found->value;
  auto claims = std::exchange(effective.other_claims, {});
  claims.push_back(std::move(effective));
  return claims;
}

void store(transaction& t, const directive_key& key, std::vector<directive> claims) {
  TROUPE_ASSERT(!claims.empty() && claims.size() <= command::max_claims, "each origin has one claim");
  std::ranges::sort(claims, {}, [&](const directive& claim) {
    return std::tuple{precedence(key.kind, claim), std::ranges::find(display_order, claim.origin.kind), claim.origin};
  });
  auto effective = std::move(claims.front());
  claims.erase(claims.begin());
  effective.other_claims = std::move(claims);
  t.put(key, std::move(effective));
}

void end_last_claim(transaction& t, const directive_key& key) {
  rules::end_directive(t, key);
  if (key.kind == directive_kind::fence) rules::take_back_fencing(t, node_name{key.subject});
  if (key.kind == directive_kind::maintenance) rules::drop_claims_of(t, {origin_kind::former_group, key.subject});
}

} // namespace claim_detail

std::vector<const directive*> claims_of(const directive& record) {
  std::vector<const directive*> claims{&record};
  for (const auto& other : record.other_claims) claims.push_back(&other);
  return claims;
}

const directive* find_claim(const state& s, const directive_key& key, const command::directive_origin& origin) {
  const auto* found = s.find(key);
  if (found == nullptr) return nullptr;
  if (found->value.origin == origin) return &found->value;
  const auto other = std::ranges::find(found->value.other_claims, origin, &directive::origin);
  return other == found->value.other_claims.end() ? nullptr : &*other;
}

command::directive request_for(const directive_key& key, const directive& claim) {
  return {.kind = key.kind,
          .subject = key.subject,
          .role = claim.role,
          .to = claim.to,
          .note = claim.note,
          .expires = claim.expires,
          .ticket = claim.origin.kind == command::origin_kind::ticket ? claim.origin.name : std::string(),
          .node = key.node};
}

// The claim of a failure policy never expires, and is at least as restrictive as an operator's.
std::optional<command::directive> lasting_request(const directive_key& key, const directive& record) {
  const directive* chosen = nullptr;
  for (const auto* claim : claims_of(record)) {
    const auto kind = claim->origin.kind;
    if (kind != command::origin_kind::operator_request && kind != command::origin_kind::failure_policy) continue;
    if (chosen == nullptr || chosen->expires) chosen = claim;
  }
  if (chosen == nullptr) return std::nullopt;
  return request_for(key, *chosen);
}

void rules::put_claim(transaction& t, const directive_key& key, const command::directive_origin& origin,
                      directive claim) {
  claim.other_claims.clear();
  auto claims = claim_detail::copy_claims(t.now(), key);
  std::erase_if(claims, [&](const directive& earlier) { return earlier.origin == origin; });
  claim.origin = origin;
  claims.push_back(std::move(claim));
  claim_detail::store(t, key, std::move(claims));
}

void rules::drop_claims_if(transaction& t, const directive_key& key,
                           const std::function<bool(const directive&)>& ends) {
  auto claims = claim_detail::copy_claims(t.now(), key);
  if (std::erase_if(claims, ends) == 0) return;
  if (claims.empty())
    claim_detail::end_last_claim(t, key);
  else
    claim_detail::store(t, key, std::move(claims));
}

void rules::drop_claim(transaction& t, const directive_key& key, const command::directive_origin& origin) {
  drop_claims_if(t, key, [&](const directive& claim) { return claim.origin == origin; });
}

void rules::drop_claims_of(transaction& t, const command::directive_origin& origin) {
  std::vector<directive_key> claimed;
  for (const auto& [key, found] : t.now().all<directive_key>())
    if (find_claim(t.now(), key, origin) != nullptr) claimed.push_back(key);
  for (const auto& key : claimed) drop_claim(t, key, origin);
}

} // namespace troupe::cluster
