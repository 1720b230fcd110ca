// Published findings and delayed attributes. Only their number is limited; no safety rule depends on them.
#include "actors/cluster/attributes/attributes.hpp"
#include "actors/cluster/attributes/reserved_attributes.hpp"
#include "actors/cluster/holdings.hpp"
#include "actors/cluster/reports/former_findings.hpp"
#include "actors/cluster/rules/delayed_deletions.hpp"
#include "actors/cluster/rules/rules.hpp"

#include <algorithm>

namespace troupe::cluster::rules {

static findings_record findings_after(const state& s, const command::findings_changed& c) {
  const auto* before = s.find(findings_key_of(c.node, c.source));
  auto items = before != nullptr ? before->value.items : std::vector<command::published_finding>{};
  auto remove = [&](const command::published_finding& f) {
    std::erase_if(items, [&](const auto& old) { return old.identity() == f.identity(); });
  };
  std::ranges::for_each(c.cleared, remove);
  for (const auto& f : c.raised) {
    remove(f);
    items.push_back(f);
  }
  std::ranges::sort(items, {}, &command::published_finding::identity);
  return {std::move(items)};
}

refusal check(const state& s, const provenance& from, const command::findings_changed& c) {
  if (from.by.user) return refusal::not_its_own;
  if (acting_session(s, c.node) != c.session) return refusal::stale_if;
  return findings_after(s, c).items.size() > command::max_published_findings ? refusal::too_large : refusal::none;
}

void effect(transaction& t, const provenance&, const command::findings_changed& c) {
  auto after = findings_after(t.now(), c);
  if (after.items.empty())
    t.erase(findings_key_of(c.node, c.source));
  else
    t.put(findings_key_of(c.node, c.source), std::move(after));
}

static std::vector<delayed_key> delayed_keys_of(const state& s, const node_name& node) {
  std::vector<delayed_key> keys;
  const auto& all = s.all<delayed_key>();
  for (auto at = all.lower_bound({node, {}}); at != all.end() && at->first.node == node; ++at)
    keys.push_back(at->first);
  return keys;
}

refusal check(const state& s, const provenance&, const command::attribute_delayed& c) {
  const auto* m = member_of(s, c.node);
  if (m == nullptr || !m->configured) return refusal::unknown_node;
  if (c.name.empty() || find_reserved_attribute(c.name) != nullptr) return refusal::not_its_own;
  if (!c.change) return refusal::none;
  const bool has_room =
      s.find(delayed_key{c.node, c.name}) != nullptr || delayed_keys_of(s, c.node).size() < max_attributes;
  return has_room && c.change->delay <= command::max_attribute_delay ? refusal::none : refusal::too_large;
}

void effect(transaction& t, const provenance&, const command::attribute_delayed& c) {
  if (c.change)
    t.put(delayed_key{c.node, c.name}, *c.change);
  else
    t.erase(delayed_key{c.node, c.name});
}

void finish_delayed_deletions(transaction& t, const node_name& node) {
  for (const auto& key : delayed_keys_of(t.now(), node)) {
    if (t.now().find(key)->value.value) continue;
    t.erase(attribute_key{node, command::lifetime::reboot, key.name});
    t.erase(key);
  }
}

void forget_published(transaction& t, const node_name& node) {
  using enum command::finding_source;
  for (auto source : {host, devices, links, alerts}) {
    remember_findings(t, {node, source});
    t.erase(findings_key{node, source});
  }
  t.erase(tracking_key{node});
  for (const auto& key : delayed_keys_of(t.now(), node)) t.erase(key);
}

} // namespace troupe::cluster::rules
