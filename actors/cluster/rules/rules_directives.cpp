#include "actors/cluster/rules/rules_directives.hpp"

#include "actors/cluster/fencing/fence_tests.hpp"
#include "actors/cluster/holdings.hpp"
#include "actors/cluster/requests/directive_claims.hpp"
#include "actors/cluster/requests/tickets.hpp"
#include "actors/cluster/rules/newest_request.hpp"
#include "actors/cluster/rules/rules.hpp"
#include "actors/cluster/rules/rules_tickets.hpp"
#include "actors/cluster/trust/restrictions.hpp"
#include "messages/config/sites.hpp"

#include <algorithm>

namespace troupe::cluster::rules {

namespace directive_rules {

using command::directive_kind;
using command::directive_origin;
using command::origin_kind;

// The subject is a resource or a group.
bool has_promotable(const state& s, const std::string& subject) {
  const auto is_promotable = [&](const resource_name& r) {
    const auto* found = standing_of(s, r);
    return found != nullptr && found->may.promoted_max > 0;
  };
  const auto* group = find_group(s, subject);
  return is_promotable(resource_name{subject}) ||
         (group != nullptr && std::ranges::any_of(group->members, is_promotable));
}

refusal check_subject(const state& s, const command::directive& c) {
  const bool node = is_configured_node(s, node_name{c.subject});
  const bool service = standing_of(s, resource_name{c.subject}) != nullptr || find_group(s, c.subject) != nullptr;
  switch (c.kind) {
  case directive_kind::standby: return node ? refusal::none : refusal::unknown_node;
  case directive_kind::maintenance:
    return node || service || c.subject.empty() ? refusal::none : refusal::unknown_resource;
  case directive_kind::target_role:
    if (!service) return refusal::unknown_resource;
    return c.role != config::role::promoted || has_promotable(s, c.subject) ? refusal::none : refusal::not_promotable;
  case directive_kind::move:
    if (!service) return refusal::unknown_resource;
    return is_configured_node(s, c.to) ? refusal::none : refusal::unknown_node;
  default: return refusal::no_directive; // the other kinds have their own checks
  }
}

// Restarts and rolling updates are records of progress, with one owner.
bool uses_claims(const command::directive& c) {
  return c.kind != directive_kind::restart && c.kind != directive_kind::rolling;
}

directive_origin origin_of(const state& s, const provenance& from, const command::directive& c) {
  if (is_site_standby(s, c)) return {origin_kind::site, c.subject};
  if (c.kind == directive_kind::standby && !from.by.user && from.by.node.text == c.subject)
    return {origin_kind::node_shutdown};
  if (c.kind == directive_kind::maintenance && !c.ticket.empty() && needs_ticket(s.config().value, c.subject, c.ticket))
    return {origin_kind::ticket, c.ticket};
  return {};
}

std::vector<directive_key> keys_of(const state& s, const command::directive& c) {
  std::vector<directive_key> keys;
  if (is_site_standby(s, c)) {
    for (const auto& node : config::nodes_in(s.config().value, c.subject)) keys.push_back({c.kind, node.text});
  } else if (c.kind == directive_kind::ban && c.node.empty()) { // lifts all bans of the subject
    const auto& all = s.all<directive_key>();
    for (auto at = all.lower_bound({c.kind, c.subject});
         at != all.end() && at->first.kind == c.kind && at->first.subject == c.subject; ++at)
      keys.push_back(at->first);
  } else {
    keys.push_back({c.kind, c.subject, c.kind == directive_kind::ban ? c.node : node_name{}});
  }
  return keys;
}

// An operator's lift ends the claims of the lowest tier that has any. So `standby` followed by `unstandby` changes
// nothing else, and an operator can still override everything except an operation, which has its own cancel command.
std::optional<int> lift_tier(directive_kind kind, origin_kind origin) {
  if (origin == origin_kind::operation) return std::nullopt;
  if (origin == origin_kind::operator_request) return 0;
  if (kind == directive_kind::target_role || kind == directive_kind::fence) return 0;
  return origin == origin_kind::failure_policy || origin == origin_kind::node_shutdown ? 1 : 2;
}

std::set<directive_origin> lifted_origins(const state& s, const directive_key& key, const directive_origin& by) {
  const auto* found = s.find(key);
  if (found == nullptr) return {};
  if (by.kind != origin_kind::operator_request)
    return find_claim(s, key, by) != nullptr ? std::set{by} : std::set<directive_origin>{};
  std::map<int, std::set<directive_origin>> tiers;
  for (const auto* claim : claims_of(found->value))
    if (const auto tier = lift_tier(key.kind, claim->origin.kind)) tiers[*tier].insert(claim->origin);
  return tiers.empty() ? std::set<directive_origin>{} : tiers.begin()->second;
}

refusal check_lift(const state& s, const provenance& from, const command::directive& c) {
  const auto origin = origin_of(s, from, c);
  // A start may have left no request. Scripts that cancel it afterwards must still succeed.
  if (c.kind == directive_kind::target_role && follows_configured_target(s, c.subject)) return refusal::none;
  bool held_by_operation = false;
  for (const auto& key : keys_of(s, c)) {
    if (!lifted_origins(s, key, origin).empty()) return refusal::none;
    held_by_operation = held_by_operation || (origin.kind == origin_kind::operator_request && s.find(key) != nullptr);
  }
  return held_by_operation ? refusal::act_open : refusal::no_directive;
}

bool is_start(const command::directive& c) {
  return c.kind == directive_kind::target_role && !c.lifted && c.role != config::role::stopped;
}

void end_automatic_stops(transaction& t, const std::string& resource) {
  drop_claims_if(t, {directive_kind::target_role, resource}, [](const directive& claim) {
    return claim.origin.kind == origin_kind::failure_policy || claim.origin.kind == origin_kind::shutdown_lock;
  });
}

// A repeated request gets a new version, so that it counts as newer than the failures before it.
void renew(transaction& t, const directive_key& key) {
  auto record = t.now().find(key)->value;
  t.erase(key);
  t.put(key, std::move(record));
}

void set_claims(transaction& t, const provenance& from, const command::directive& c) {
  const auto origin = origin_of(t.now(), from, c);
  const auto owner = from.by.user.value_or(from.by.node.text);
  for (const auto& key : keys_of(t.now(), c)) {
    auto for_key = c;
    for_key.subject = key.subject;
    note_standby_during_update(t, from, for_key);
    if (c.lifted) {
      const auto ended = lifted_origins(t.now(), key, origin);
      if (ended.empty()) continue;
      drop_claims_if(t, key, [&](const directive& claim) { return ended.contains(claim.origin); });
    } else if (origin.kind == origin_kind::ticket) {
      freeze_for_ticket(t, c.subject, origin.name, owner);
    } else {
      directive claim{c.role, c.to, owner, c.note, c.expires};
      claim.test_from = test_from_of(t.now(), c);
      put_claim(t, key, origin, std::move(claim));
      renew(t, key);
    }
    if (c.kind == directive_kind::standby) lock_by_standby(t, from, for_key);
  }
  if (is_start(c)) end_automatic_stops(t, c.subject);
  if (c.kind == directive_kind::shutdown) shut_down(t, c);
}

} // namespace directive_rules

refusal check(const state& s, const provenance& from, const command::directive& c) {
  using command::directive_kind;
  if (c.note.size() > command::max_note) return refusal::too_large;
  if (overrides_standby(s, from, c)) return refusal::not_allowed;
  if (c.kind == directive_kind::fence || c.kind == directive_kind::shutdown) {
    const auto bad = check_order(s, from, c);
    if (bad != refusal::none || !c.lifted) return bad;
  }
  if (c.lifted && directive_rules::uses_claims(c)) return directive_rules::check_lift(s, from, c);
  if (c.kind == directive_kind::ban || !directive_rules::uses_claims(c)) return check_operation(s, c);
  return is_site_standby(s, c) ? refusal::none : directive_rules::check_subject(s, c);
}

void apply_directive(transaction& t, const provenance& from, const command::directive& c) {
  if (directive_rules::uses_claims(c)) return directive_rules::set_claims(t, from, c);
  apply_operation(t, from, c);
}

void effect(transaction& t, const provenance& from, const command::directive& c) {
  end_overruled_requests(t, c);
  if (is_needless_start(t.now(), c)) {
    drop_claim(t, {c.kind, c.subject}, {});
    directive_rules::end_automatic_stops(t, c.subject);
  } else {
    apply_directive(t, from, c);
  }
  if (!directive_rules::is_start(c)) return;
  if (const auto* group = find_group(t.now(), c.subject))
    for (const auto& r : group->members) directive_rules::end_automatic_stops(t, r.text);
}

void end_expired_claims(transaction& t) {
  const auto has_expired = [now = t.now().now()](const directive& d) { return d.expires && *d.expires <= now; };
  std::vector<directive_key> due;
  for (const auto& [key, found] : t.now().all<directive_key>())
    if (has_expired(found.value) || std::ranges::any_of(found.value.other_claims, has_expired)) due.push_back(key);
  for (const auto& key : due) drop_claims_if(t, key, has_expired);
}

std::optional<stamp> next_claim_expiry(const state& s) {
  std::optional<stamp> first;
  const auto consider = [&](const directive& d) {
    if (d.expires && (!first || *d.expires < *first)) first = d.expires;
  };
  for (const auto& [key, found] : s.all<directive_key>()) {
    consider(found.value);
    std::ranges::for_each(found.value.other_claims, consider);
  }
  return first;
}

} // namespace troupe::cluster::rules
