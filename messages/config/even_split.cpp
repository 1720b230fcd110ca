#include "messages/config/even_split.hpp"

namespace troupe::config {

bool fails_over_from_live_node(const resource& r) {
  return r.accepts.contains(proof_kind::watchdog) || r.accepts.contains(proof_kind::storage) ||
         r.accepts.contains(proof_kind::assumed);
}

std::set<resource_name> stopped_in_even_split(const model& m) {
  std::set<resource_name> stopped;
  for (const auto& r : m.config().resources)
    if (fails_over_from_live_node(r)) stopped.insert(r.name);
  for (const auto& t : m.config().tickets)
    for (const auto& r : m.members(t.what)) stopped.insert(r);
  return with_dependents(
      m, std::move(stopped),
      {.order = &resolved_order::is_mandatory, .colocation = [](const colocation& k) { return k.weight.must(); }});
}

} // namespace troupe::config
