// Attributes of nodes and of the cluster: noted, never judged. Promotion scores among them are an input of place().
#include "actors/cluster/attributes/attribute_records.hpp"
#include "actors/cluster/attributes/attributes.hpp"
#include "actors/cluster/holdings.hpp"
#include "actors/cluster/attributes/reserved_attributes.hpp"
#include "actors/cluster/replication/lost_primaries.hpp"
#include "actors/cluster/rules/rules.hpp"
#include "actors/cluster/rules/rules_tickets.hpp"
#include "messages/config/secret_reference.hpp"

namespace troupe::cluster::rules {

namespace {

refusal check_item(const state& s, const command::attribute_item& item) {
  bool too_long = item.name.size() > command::max_attribute_name ||
                  (item.value && item.value->size() > command::max_attribute_value);
  if (item.name.empty() || too_long) return refusal::too_large;
  if (item.node.empty()) return item.lasts == command::lifetime::forever ? refusal::none : refusal::unknown_node;
  auto* m = member_of(s, item.node);
  return m && m->configured ? refusal::none : refusal::unknown_node;
}

template <class Which>
void forget(transaction& t, const node_name& node, Which which) {
  std::vector<attribute_key> gone;
  auto& all = t.now().all<attribute_key>();
  for (auto at = all.lower_bound({node, {}, {}}); at != all.end() && at->first.node == node; ++at)
    if (which(at->first)) gone.push_back(at->first);
  for (auto& key : gone) t.erase(key);
}

} // namespace

refusal check(const state& s, const provenance&, const command::attributes& c) {
  if (c.items.size() > command::max_secret_items) return refusal::too_large;
  std::map<node_name, std::size_t> more;
  for (auto& item : c.items) {
    if (auto bad = check_item(s, item); bad != refusal::none) return bad;
    if (item.name == attribute_forms::storage_attribute) return refusal::not_its_own;
    if (item.value && !attribute_exists(s, {item.node, item.lasts, item.name}) && !is_always_accepted(s, item.name))
      ++more[item.node];
  }
  for (auto& [node, count] : more)
    if (attribute_count(s, node) + count > max_attributes) return refusal::too_large;
  return refusal::none;
}

void effect(transaction& t, const provenance& from, const command::attributes& c) {
  for (auto& item : c.items) {
    const attribute_key key{item.node, item.lasts, item.name};
    // This attribute counts by its author, so a write must take effect even if the value stays the same.
    if (item.name == slowest_off_attribute) t.erase(key);
    set_attribute(t, key, item.value);
    if (auto typed = attribute_forms::record_key_of(key); typed && std::holds_alternative<ticket_key>(*typed))
      apply_ticket_policies(t, std::get<ticket_key>(*typed).name, from.by.user.value_or(from.by.node.text));
  }
}

// A copy of an outdated value must not replace a newer one, or revive a removed secret.
refusal check(const state& s, const provenance& from, const command::secret_copies& c) {
  if (c.items.empty()) return refusal::nothing_changes;
  const attribute_key source{from.by.node, command::lifetime::forever, c.items.front().name};
  if (c.configuration != s.version_of(configuration_key{}) || !s.find(source) || c.source != s.version_of(source))
    return refusal::stale_if;
  for (auto& item : c.items) {
    if (item.name != source.name || !item.name.starts_with(config::secret_attribute)) return refusal::not_its_own;
    if (auto bad = check_item(s, item); bad != refusal::none) return bad;
  }
  return refusal::none;
}

void effect(transaction& t, const provenance& from, const command::secret_copies& c) {
  effect(t, from, command::attributes{c.items});
}

void forget_secrets(transaction& t, const node_name& node) {
  forget(t, node, [](const attribute_key& key) { return key.name.starts_with(config::secret_attribute); });
}

void forget_transient(transaction& t, const node_name& node) {
  forget(t, node, [&](const attribute_key& key) {
    return key.lasts == command::lifetime::reboot && !must_keep_score(t.now(), key);
  });
  forget_published(t, node);
}

// While there is a primary, who is not there misses its writes. Agents take such a score back at their next look, if at all,
// and all may be off by then. An operator's score is no word about data, and stays; but not where the agent gives such
// scores, too. That takes it for its own, and never writes it again.
void forget_outdated_scores(transaction& t, const resource_name& resource) {
  std::set<node_name> there;
  bool led = false;
  for_each_holder_of(t.now(), resource, [&](const holder_key& at, const holder& h) {
    there.insert(at.node);
    led = led || (h.role == config::role::promoted && std::holds_alternative<running>(h.now) && !h.open);
  });
  if (!led) return;
  std::vector<attribute_key> outdated;
  bool agents_give_them = false;
  for (auto& n : t.now().config().value.nodes) {
    attribute_key key{n.name, command::lifetime::forever, promotion_attribute(resource)};
    auto* noted = t.now().find(key);
    if (!noted) continue;
    agents_give_them = agents_give_them || noted->origin.why == reason::result;
    if (!there.contains(n.name) && score_of(noted->value.value).value_or(score{}) > score{}) outdated.push_back(key);
  }
  if (agents_give_them)
    for (auto& key : outdated) t.erase(key);
}

void forget_attributes(transaction& t, const node_name& node) {
  if (!node.empty()) forget(t, node, [](const attribute_key&) { return true; });
  forget_published(t, node);
  t.erase(storage_key{node});
  t.erase(fork_key{node});
  t.erase(evacuation_key{node});
}

} // namespace troupe::cluster::rules
