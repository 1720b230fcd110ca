#include "actors/cluster/replication/loss_by_score.hpp"

#include "actors/cluster/attributes/attributes.hpp"
#include "actors/cluster/holdings.hpp"
#include "actors/cluster/operations/switchover_rules.hpp"
#include "actors/cluster/replication/fallen_scores.hpp"
#include "actors/cluster/replication/lost_primaries.hpp"

#include <algorithm>

namespace troupe::cluster::rules {

// The agent must be able to replace the score: one with the lifetime `reboot` would hide a persistent one.
static command::lifetime lifetime_of_scores(const state& s, const command::loss_accepted& c) {
  using command::lifetime;
  const auto name = promotion_attribute(c.resource);
  if (s.find(attribute_key{c.node, lifetime::reboot, name}) != nullptr) return lifetime::reboot;
  const bool persist = std::ranges::any_of(s.config().value.nodes, [&](const config::node& n) {
    return s.find(attribute_key{n.name, lifetime::forever, name}) != nullptr;
  });
  return persist ? lifetime::forever : lifetime::reboot;
}

bool is_held_back(const state& s, const command::loss_accepted& c) {
  const auto* pending = pending_announcement(s, c.resource);
  return is_lagging(s, c.resource, c.node) || (pending != nullptr && !pending->failed.empty());
}

void accept_loss_by_score(transaction& t, const command::loss_accepted& c) {
  const auto& s = t.now();
  end_announcement(t, c.resource);
  forget_fall(t, c.resource, c.node);
  std::int32_t best_other = 0;
  for_each_holder_of(s, c.resource, [&](const holder_key& key, const holder&) {
    if (key.node != c.node && !is_lagging(s, c.resource, key.node))
      best_other = std::max(best_other, effective_score(s, c.resource, key.node).value_or(0));
  });
  if (effective_score(s, c.resource, c.node) > best_other) return;
  t.put(attribute_key{c.node, lifetime_of_scores(s, c), promotion_attribute(c.resource)},
        {std::to_string(best_other + 1)});
}

} // namespace troupe::cluster::rules
