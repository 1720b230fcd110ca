#include "actors/cluster/rules/outdated_failures.hpp"

#include "actors/cluster/holdings.hpp"
#include "actors/cluster/readiness.hpp"

namespace troupe::cluster::rules {

// A running instance also keeps its failed promotions, or it could displace a healthy primary.
void expire_failure(transaction& t, const failure_key& key) {
  const auto* found = t.now().find(key);
  if (found == nullptr || found->value.died_with_it || found->value.lost_starts > 0) return;
  const bool needed = any_holder_of(t.now(), key.resource, [&](const holder_key& at, const holder& h) {
    return at.node == key.node && (!is_ready(h) || h.open || found->value.failed_promotes > 0);
  });
  if (!needed) t.erase(key);
}

void expire_failures(transaction& t, const resource_name& resource) {
  const auto& all = t.now().all<failure_key>();
  std::vector<failure_key> keys;
  for (auto at = all.lower_bound({resource, {}}); at != all.end() && at->first.resource == resource; ++at)
    keys.push_back(at->first);
  for (const auto& key : keys) expire_failure(t, key);
}

void expire_failures_of_instance(transaction& t, const holder_key& freed, log_index definition) {
  const auto& s = t.now();
  const auto* configured = standing_of(s, freed.resource);
  if (configured == nullptr) return;
  const auto* failure = s.find(failure_key{freed.resource, freed.node});
  if (failure == nullptr || failure->value.operation == failed_operation::reload) return; // it had the new parameters
  const auto* had = definition_of(s, freed.resource, definition);
  const auto* current = definition_of(s, freed.resource, configured->defined_at);
  if (had != nullptr && current != nullptr && !config::is_same_service(*had, *current))
    expire_failure(t, {freed.resource, freed.node});
}

} // namespace troupe::cluster::rules
