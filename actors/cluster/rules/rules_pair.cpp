// The log follows what the nodes of a plain pair have served outside it (docs/internals/safety-addresses.md). This is
// the one rule that frees a holder without a proof, so it applies only to addresses with `pair-failover`.
#include "actors/cluster/addresses/plain_pair.hpp"
#include "actors/cluster/holdings.hpp"
#include "actors/cluster/rules/rules.hpp"

#include <algorithm>

namespace troupe::cluster::rules {

namespace pair_rules {

// A probe that ran before the adoption would say that the address is not there.
void waive_probes(transaction& t, const resource_name& resource) {
  for (const auto& [key, owed] : table<inventory_key>(t.now().all<inventory_key>()))
    if (auto pending = owed.value.pending; std::erase(pending, resource) > 0)
      put_inventory(t, key.node, owed.value.boot, std::move(pending));
}

void adopt(transaction& t, const resource_name& resource, const node_name& node) {
  const auto& s = t.now();
  if (!has_pair_failover(s, resource)) return;
  const holder_key key{resource, 0, node, member_of(s, node)->boot};
  std::vector<holder_key> others;
  for_each_holder_of(s, resource, [&](const holder_key& each, const holder&) {
    if (each != key) others.push_back(each);
  });
  if (is_plain_pair(s)) waive_probes(t, resource);
  const bool is_new = s.find(key) == nullptr;
  if (!is_new && !is_plain_pair(s)) return;
  if (is_new) t.put(key, {running{}, config::role::started, std::nullopt, standing_of(s, resource)->defined_at});
  for (const auto& each : others) free_holder(t, each);
  // The report has crossed a move, which goes on. Otherwise the address would stop, start and stop again there.
  const auto& open = s.find(key)->value.open;
  if (open && open->action == config::action::stop && s.has(feature::senior_holders)) return;
  t.put(assignment_key{resource}, {{command::placement{node}}});
  // A silent peer can still be online. A failback to it waits until it has reported its track results again.
  if (const auto peer = peer_in_pair(s, node); peer && is_new && node == s.constitution().voters.front().node)
    t.erase(tracking_key{*peer});
}

} // namespace pair_rules

refusal check_served(const state& s, const node_name& author, const address::addresses_served& c) {
  if (!acting_session(s, author)) return refusal::not_joined;
  if (c.holder != author && c.holder != peer_in_pair(s, author)) return refusal::not_its_own;
  const auto& all = c.addresses;
  if (std::ranges::adjacent_find(all, std::greater_equal{}, &address::served_address::resource) != all.end())
    return refusal::bad_config;
  const auto is_valid = [&](const address::served_address& each) {
    if (!each.is_served) return c.holder == author;
    return may_adopt(s, each.resource, c.holder) && (c.holder == author || has_pair_failover(s, each.resource));
  };
  return std::ranges::all_of(all, is_valid) ? refusal::none : refusal::stale_if;
}

void adopt_served(transaction& t, const address::addresses_served& c) {
  for (const auto& each : c.addresses)
    if (each.is_served) pair_rules::adopt(t, each.resource, c.holder);
}

} // namespace troupe::cluster::rules
