// The leases of addresses (docs/internals/safety-addresses.md). Renewals never reach the log. The kernel keeps one
// record for each node that holds addresses, counts the voters at which its lease has lapsed, and frees the guarded
// addresses when they are a majority.
#include "actors/cluster/addresses/address_leases.hpp"
#include "actors/cluster/holdings.hpp"
#include "actors/cluster/rules/rules.hpp"

#include <algorithm>
#include <map>
#include <set>

namespace troupe::cluster::rules {

namespace address_detail {

using address::lease_record;
using address::protection;

address::lease_terms current_terms(const state& s, const node_name& holder) {
  return {lease_voters(s, holder), std::chrono::ceil<std::chrono::milliseconds>(s.config().value.tolerate)};
}

// Votes and timers of the previous id no longer count.
void begin_lease(const transaction& t, const node_name& holder, lease_record& lease) {
  lease.id = t.at();
  lease.terms = {current_terms(t.now(), holder)};
  lease.lapsed_at.clear();
  for (auto& held : lease.addresses)
    if (held.how == protection::guarded) held.how = protection::unguarded;
}

bool is_voter_of(const lease_record& lease, const node_name& node) {
  return std::ranges::any_of(lease.terms,
                             [&](const auto& terms) { return std::ranges::count(terms.voters, node) > 0; });
}

// --- the commands ---

refusal check_part(const state& s, const node_name& voter, const address::lease_lapsed& c) {
  const auto* lease = s.find(address_lease_key{c.holder});
  const bool current = lease != nullptr && lease->value.id == c.lease && !lease->value.expired;
  return current && is_voter_of(lease->value, voter) ? refusal::none : refusal::stale_if;
}

refusal check_part(const state& s, const node_name& node, const address::lease_confirmed& c) {
  const auto* lease = s.find(address_lease_key{node});
  if (lease == nullptr || lease->version != c.version) return refusal::stale_if;
  return lease->value.revoked ? refusal::not_joined : refusal::none;
}

refusal check_part(const state& s, const node_name& node, const address::tracking_results& c) {
  return check_tracking(s, node, c);
}

refusal check_part(const state& s, const node_name& node, const address::addresses_served& c) {
  return check_served(s, node, c);
}

void apply_part(transaction& t, const node_name& voter, const address::lease_lapsed& c) {
  t.update(address_lease_key{c.holder}, [&](lease_record& lease) {
    if (lease.lapsed_at.empty() && !c.withdrawn) lease.lapsed_since = t.now().now();
    std::erase(lease.lapsed_at, voter);
    if (!c.withdrawn) lease.lapsed_at.insert(std::ranges::upper_bound(lease.lapsed_at, voter), voter);
  });
}

void apply_part(transaction& t, const node_name& node, const address::lease_confirmed&) {
  t.update(address_lease_key{node}, [&](lease_record& lease) {
    if (std::exchange(lease.expired, false)) return begin_lease(t, node, lease);
    lease.terms.erase(lease.terms.begin(), lease.terms.end() - 1);
    std::erase_if(lease.lapsed_at, [&](const node_name& voter) { return !is_voter_of(lease, voter); });
    for (auto& held : lease.addresses)
      if (held.how == protection::unguarded) held.how = protection::guarded;
  });
}

void apply_part(transaction& t, const node_name& node, const address::tracking_results& c) {
  set_tracking(t, node, c);
}

// --- keeping the records in step with the rest of the state ---

const definition* address_definition(const state& s, const holder_key& key) {
  const auto* found = s.find(key);
  const auto* defined = found != nullptr ? definition_of(s, key.resource, found->value.definition) : nullptr;
  return defined != nullptr && config::is_address(*defined) ? defined : nullptr;
}

protection protection_of(const transaction& t, const holder_key& key, const lease_record& before) {
  const auto& s = t.now();
  if (left_alone(s, key.resource, key.node, group_of(s, key.resource))) return protection::pinned;
  const auto known = std::ranges::lower_bound(before.addresses, key.resource, {}, &address::held_address::resource);
  const bool is_new = known == before.addresses.end() || known->resource != key.resource;
  const auto& open = s.find(key)->value.open;
  // The node installs the gate before it adds the address.
  const bool starts = open && open->id == t.at() && open->action == config::action::start;
  if (is_new ? starts : known->how == protection::guarded) return protection::guarded;
  return is_stray(s, key) ? protection::surplus : protection::unguarded;
}

std::optional<address::held_address> held_address_of(const transaction& t, const holder_key& key,
                                                     const lease_record& before) {
  const auto* defined = address_definition(t.now(), key);
  if (defined == nullptr) return std::nullopt;
  const auto ip = config::virtual_ip_of(*defined);
  return ip ? std::optional(address::held_address{key.resource, *ip, protection_of(t, key, before)}) : std::nullopt;
}

// Whether the record still fits the holders of these resources. Most actions change nothing in it.
bool is_current(const transaction& t, const node_name& node, const std::set<resource_name>& resources) {
  const auto* lease = t.now().find(address_lease_key{node});
  const auto* m = member_of(t.now(), node);
  if (lease == nullptr || m == nullptr) return false;
  const auto& all = lease->value.addresses;
  return std::ranges::all_of(resources, [&](const resource_name& r) {
    const auto known = std::ranges::lower_bound(all, r, {}, &address::held_address::resource);
    const auto held = held_address_of(t, {r, 0, node, m->boot}, lease->value);
    return known != all.end() && known->resource == r ? held == *known : !held;
  });
}

// `changed`: only the holders of these resources have changed, so the other entries stay. Null: all may be outdated.
void follow_node(transaction& t, const node_name& node, std::set<resource_name> resources,
                 const std::set<resource_name>* changed = nullptr) {
  if (changed != nullptr && is_current(t, node, *changed)) return;
  const auto& s = t.now();
  const auto* m = member_of(s, node);
  if (m == nullptr) return t.erase(address_lease_key{node});
  lease_record lease;
  if (const auto* found = s.find(address_lease_key{node})) lease = found->value;

  const auto terms = current_terms(s, node);
  if (!lease.terms.empty() && lease.terms.back() != terms) lease.terms.push_back(terms);
  if (lease.terms.empty() || lease.terms.size() > address::max_lease_terms) begin_lease(t, node, lease);

  std::vector<address::held_address> addresses;
  for (const auto& held : lease.addresses)
    if (changed == nullptr || changed->contains(held.resource))
      resources.insert(held.resource);
    else
      addresses.push_back(held);
  const auto kept = std::ssize(addresses);
  for (const auto& resource : resources)
    if (auto held = held_address_of(t, {resource, 0, node, m->boot}, lease)) addresses.push_back(std::move(*held));
  std::ranges::inplace_merge(addresses, addresses.begin() + kept, {}, &address::held_address::resource);
  lease.addresses = std::move(addresses);
  std::erase_if(lease.observed, [&](const resource_name& r) {
    return !std::ranges::binary_search(lease.addresses, r, {}, &address::held_address::resource);
  });
  // The scheduler has assigned them elsewhere while the node was lost, but they have never left it.
  if (lease.revoked && !is_written_off(*m))
    for (const auto& resource : lease.observed) t.put(assignment_key{resource}, {{command::placement{node}}});
  lease.revoked = is_written_off(*m);
  if (lease.addresses.empty() && !lease.expired) return t.erase(address_lease_key{node});
  t.put(address_lease_key{node}, std::move(lease));
}

void apply_part(transaction& t, const node_name& node, const address::addresses_served& c) {
  adopt_served(t, c);
  if (c.holder == node) return;
  std::set<resource_name> names;
  for (const auto& each : c.addresses) names.insert(each.resource);
  follow_node(t, c.holder, names);
  if (t.now().find(address_lease_key{c.holder}) == nullptr) return;
  t.update(address_lease_key{c.holder},
           [&](lease_record& lease) { lease.observed.assign(names.begin(), names.end()); });
}

// Returns whether it has freed an address.
bool expire_if_proved(transaction& t, const node_name& node) {
  const auto* lease = t.now().find(address_lease_key{node});
  if (lease == nullptr || !proves_expiry(lease->value, lease->value.lapsed_at)) return false;
  const auto freed = guarded_addresses(t.now(), node);
  for (const auto& key : freed) free_by_proof(t, key);
  // A daemon that hangs after a restart stays joined, and its probe would block the failover.
  if (const auto* owed = freed.empty() ? nullptr : t.now().find(inventory_key{node})) {
    auto pending = owed->value.pending;
    for (const auto& key : freed) std::erase(pending, key.resource);
    put_inventory(t, node, owed->value.boot, std::move(pending));
  }
  return !freed.empty();
}

bool names_ip(const config::resource& r, const std::string& ip) {
  return std::ranges::any_of(r.params, [&](const auto& each) { return config::comparable_value(each.second) == ip; });
}

// A kept configuration removed a resource with this IP address, and left it running.
bool was_released(const state& s, const std::string& ip) {
  const config::cluster* before = nullptr;
  for (const auto& [key, version] : s.all<kept_version_key>()) {
    const auto& after = version.value.what ? *version.value.what : s.config().value;
    const auto is_dropped = [&](const config::resource& r) {
      return names_ip(r, ip) && !std::ranges::binary_search(after.resources, r.name, {}, &config::resource::name);
    };
    if (before != nullptr && after.on_removal == config::removal_policy::release &&
        std::ranges::any_of(before->resources, is_dropped))
      return true;
    before = &after;
  }
  return false;
}

// Only its holders can serve an address, unless it was released and has not been found since.
bool has_known_holders(const state& s, const resource_name& resource) {
  if (!is_address(s, resource)) return false;
  const auto ip = config::virtual_ip_of(*definition_of(s, resource, standing_of(s, resource)->defined_at));
  return !ip || is_held(s, resource) || !was_released(s, ip->ip);
}

// An offline node's probe of such an address would tell nothing. Without a fence device it could be awaited for ever.
void waive_probes(transaction& t, const node_name& node) {
  const auto* owed = t.now().find(inventory_key{node});
  const auto* m = member_of(t.now(), node);
  if (owed == nullptr || m == nullptr) return;
  if (!std::holds_alternative<lost>(m->here) && !std::holds_alternative<under_suspicion>(m->here)) return;
  auto pending = owed->value.pending;
  if (std::erase_if(pending, [&](const resource_name& r) { return has_known_holders(t.now(), r); }) > 0)
    put_inventory(t, node, owed->value.boot, std::move(pending));
}

// What a command has touched that concerns addresses. Most commands touch none of it.
struct relevant_changes {
  const state& s;
  std::map<node_name, std::set<resource_name>> holders{};
  std::set<node_name> nodes{};
  std::set<resource_name> resources{}; // whose holders have changed or gone
  bool affects_leases = false;         // by more than these

  void operator()(const holder_key& key) {
    const bool is_address = address_definition(s, key) != nullptr;
    if (is_address) holders[key.node].insert(key.resource);
    if (is_address || s.find(key) == nullptr) resources.insert(key.resource);
  }
  void operator()(const member_key& key) {
    nodes.insert(key.node);
    affects_leases = true; // see lease_voters()
  }
  void operator()(const inventory_key& key) { nodes.insert(key.node); }
  template <class Key>
  void operator()(const Key&) {
    affects_leases = affects_leases || std::is_same_v<Key, address_lease_key> || std::is_same_v<Key, directive_key> ||
                     std::is_same_v<Key, configuration_key> || std::is_same_v<Key, charter_key> ||
                     std::is_same_v<Key, assignment_key>;
  }
};

} // namespace address_detail

refusal check(const state& s, const provenance& from, const command::address_report& c) {
  const auto* m = member_of(s, c.node);
  if (m == nullptr) return refusal::unknown_node;
  if (from.by.node != c.node || from.by.user) return refusal::not_its_own;
  if (m->session != c.session) return refusal::stale_session;
  return std::visit([&](const auto& part) { return address_detail::check_part(s, c.node, part); }, c.what);
}

void effect(transaction& t, const provenance&, const command::address_report& c) {
  std::visit([&](const auto& part) { address_detail::apply_part(t, c.node, part); }, c.what);
}

void end_address_lease(transaction& t, const holder_key& freed) {
  const address_lease_key key{freed.node};
  if (t.now().find(key) == nullptr || address_detail::address_definition(t.now(), freed) == nullptr) return;
  t.update(key, [](address::lease_record& lease) { lease.expired = true; });
}

void follow_addresses(transaction& t) {
  address_detail::relevant_changes changes{t.now()};
  for (const auto& key : t.touched()) std::visit(changes, key);
  if (!changes.holders.empty())
    for (const auto& [key, owed] : t.now().all<inventory_key>()) changes.nodes.insert(key.node);
  for (const auto& node : changes.nodes) address_detail::waive_probes(t, node);
  if (!changes.affects_leases && changes.resources.empty()) return;

  // All of them, because a holder on one node can make that on another a stray.
  for (const auto& [key, lease] : t.now().all<address_lease_key>()) changes.holders[key.node];
  const bool reviews_all = changes.affects_leases || t.now().constitution().level == oldest_level;
  bool freed = false;
  for (const auto& [node, resources] : changes.holders) {
    address_detail::follow_node(t, node, resources, reviews_all ? nullptr : &changes.resources);
    if (address_detail::expire_if_proved(t, node)) freed = true;
  }
  if (!freed) return;
  for (const auto& [node, resources] : changes.holders) address_detail::follow_node(t, node, resources);
}

} // namespace troupe::cluster::rules
