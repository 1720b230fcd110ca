#include "actors/cluster/attributes/decisive_attributes.hpp"

#include "actors/cluster/attributes/conditions.hpp"
#include "actors/cluster/attributes/health.hpp"
#include "actors/cluster/attributes/reserved_attributes.hpp"
#include "messages/config/model.hpp"
#include "messages/config/ticket.hpp"
#include "messages/promotion.hpp"

namespace troupe::cluster {

std::set<std::string> attributes_in_constraints(const state& s) {
  const auto& c = s.config().value;
  auto names = spoken_of(c.locations);
  for (const auto& t : c.tickets) names.insert(config::ticket_attribute(t.name));
  for (const auto& k : s.model().colocations())
    if (!k.rule.by.empty()) names.insert(k.rule.by);
  return names;
}

decisive_attributes::decisive_attributes(const state& s)
  : state_(s)
  , in_constraints_(attributes_in_constraints(s)) {}

bool decisive_attributes::contains(const std::string& name) const {
  return in_constraints_.contains(name) || name.starts_with(health_prefix) || !promoted_resource(name).empty() ||
         find_reserved_attribute(name) != nullptr;
}

digest digest_for_plans(const state& s) {
  const decisive_attributes decisive(s);
  digest all{};
  s.for_each([&]<class Key>(const Key& key, const auto& entry) {
    bool counts = !std::is_same_v<Key, client_key> && !is_account_key<Key> && !std::is_same_v<Key, alert_progress_key>;
    if constexpr (std::is_same_v<Key, attribute_key>) counts = decisive.contains(key.name);
    for (std::size_t i = 0; counts && i < all.size(); ++i) all[i] ^= entry.hash[i];
  });
  return all;
}

} // namespace troupe::cluster
