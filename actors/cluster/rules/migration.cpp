// What moves while it runs: questions about its holders (holdings.hpp).
#include "actors/cluster/holdings.hpp"
#include "actors/cluster/readiness.hpp"
#include "actors/cluster/requests/restarts.hpp"

namespace troupe::cluster {

bool can_migrate(const state& s, const holder_key& key) {
  auto* configured = standing_of(s, key.resource);
  auto* h = s.find(key);
  auto* up = h ? std::get_if<running>(&h->value.now) : nullptr;
  if (!configured || configured->may != allowance{} || !up || !up->healthy || unconfirmed_action(h->value))
    return false;
  if (restart_due(s, key.resource, key.node)) return false;
  auto* now = definition_of(s, key.resource, configured->defined_at);
  return h->value.definition == configured->defined_at && now && now->migrate.count() > 0;
}

bool arrives(const holder& h) {
  auto* s = std::get_if<starting>(&h.now);
  return s && s->arriving;
}

std::optional<holder_key> arrival_of(const state& s, const resource_name& resource) {
  std::optional<holder_key> found;
  for_each_holder_of(s, resource, [&](const holder_key& key, const holder& h) {
    if (arrives(h)) found = key;
  });
  return found;
}

bool is_held_elsewhere(const state& s, const holder_key& than) {
  bool any = false;
  for_each_holder_of(s, than.resource,
                     [&](const holder_key& key, const holder&) { any = any || key.node != than.node; });
  return any;
}

} // namespace troupe::cluster
