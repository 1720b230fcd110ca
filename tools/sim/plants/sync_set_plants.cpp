// Kernel plants in the record of a synchronous set.
#include "actors/env/plant.hpp"
#include "tools/sim/plants/kernel_plants.hpp"

namespace troupe::cluster::kernel_plants {

namespace sync_set_plants {

void invent_positions(replication::sync_set& set) {
  set.positions.clear();
  for (const auto& node : set.members) set.positions.push_back({node, 0});
}

void grant_requests(replication::sync_set& set, const command::report& sent) {
  for (const auto& item : sent.items) {
    const auto* about = std::get_if<replication::report>(&item);
    const auto* asked = about != nullptr ? std::get_if<replication::primary_report>(&about->what) : nullptr;
    if (asked != nullptr && about->resource == set.resource && !asked->members.empty()) set.members = asked->members;
  }
}

} // namespace sync_set_plants

void spoil_sync_sets(transaction& t, const command::body& what, const plant_set& planted) {
  std::vector<replication::sync_set> spoiled;
  for (const auto& [key, found] : t.now().all<sync_set_key>()) {
    auto set = found.value;
    if (planted.contains(plant::promote_without_positions) && set.question != log_index{})
      sync_set_plants::invent_positions(set);
    if (planted.contains(plant::keep_sync_set) && set.promotion == t.at()) set.members = set.instances;
    if (const auto* sent = std::get_if<command::report>(&what); sent && planted.contains(plant::stale_sync_set_request))
      sync_set_plants::grant_requests(set, *sent);
    if (set != found.value) spoiled.push_back(std::move(set));
  }
  for (const auto& set : spoiled) t.put(sync_set_key{set.resource}, set);
}

} // namespace troupe::cluster::kernel_plants
