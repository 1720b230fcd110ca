// Attributes of nodes and of the cluster: noted, never judged. Promotion scores among them are an input of place().
// The one that the kernel depends on has rules of its own (rules_storage.cpp).
#include "actors/cluster/attributes.hpp"
#include "actors/cluster/holdings.hpp"
#include "actors/cluster/rules/rules.hpp"
#include "actors/cluster/storage_access.hpp"

namespace troupe::cluster::rules {

namespace {

std::size_t count_of(const state& s, const node_name& node) {
  std::size_t count = 0;
  auto& all = s.all<attribute_key>();
  for (auto at = all.lower_bound({node, {}, {}}); at != all.end() && at->first.node == node; ++at) ++count;
  return count;
}

refusal check_item(const state& s, const command::attribute_item& item) {
  bool too_long = item.name.size() > command::max_attribute_name ||
                  (item.value && item.value->size() > command::max_attribute_value);
  if (item.name.empty() || too_long) return refusal::too_large;
  if (item.node.empty()) return item.lasts == command::lifetime::forever ? refusal::none : refusal::unknown_node;
  auto* m = member_of(s, item.node);
  return m && m->configured ? refusal::none : refusal::unknown_node;
}

bool is_storage_word(const state& s, const command::attribute_item& item) {
  return item.name == config::storage_attribute && s.has(feature::storage_fencing);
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

refusal check(const state& s, const provenance& from, const command::attributes& c) {
  if (c.items.size() > command::max_attribute_items) return refusal::too_large;
  std::map<node_name, std::size_t> more;
  for (auto& item : c.items) {
    if (auto bad = check_item(s, item); bad != refusal::none) return bad;
    if (is_storage_word(s, item)) return c.items.size() == 1 ? check_storage_word(s, from, item) : refusal::not_its_own;
    if (item.value && !s.find(attribute_key{item.node, item.lasts, item.name})) ++more[item.node];
  }
  for (auto& [node, count] : more)
    if (count_of(s, node) + count > max_attributes) return refusal::too_large;
  return refusal::none;
}

void effect(transaction& t, const provenance&, const command::attributes& c) {
  for (auto& item : c.items) {
    attribute_key key{item.node, item.lasts, item.name};
    if (is_storage_word(t.now(), item))
      take_storage_word(t, item);
    else if (item.value)
      t.put(key, {*item.value});
    else
      t.erase(key);
  }
}

void forget_transient(transaction& t, const node_name& node) {
  forget(t, node, [](const attribute_key& key) { return key.lasts == command::lifetime::reboot; });
}

// While there is a primary, who is not there misses its writes. Agents take such a score back at their next look, if at all,
// and all may be off by then. An operator's score is no word about data, and stays; but not where the agent gives such
// scores, too. That takes it for its own, and never writes it again.
void forget_outdated_scores(transaction& t, const resource_name& resource) {
  if (!t.now().has(feature::stale_score_removal)) return;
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
}

} // namespace troupe::cluster::rules
