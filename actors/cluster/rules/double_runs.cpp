#include "actors/cluster/rules/double_runs.hpp"

#include "actors/cluster/holdings.hpp"
#include "actors/cluster/stop_order/stop_rule.hpp"

namespace troupe::cluster::rules {

// An operator may have added the resource, changed it, or moved it in maintenance. The other holders then show nothing.
static bool follows_a_request(const state& s, const holder_key& found) {
  return not_inventoried(s, found.resource, found.node) &&
         s.constitution().last_change.at.value > member_of(s, found.node)->session.value;
}

void note_double_run(transaction& t, const holder_key& found) {
  const auto& s = t.now();
  const double_run_key key{found.resource};
  if (!s.has(feature::double_run_records) || s.find(key) != nullptr || follows_a_request(s, found)) return;
  const auto group = group_of(s, found.resource);
  if (!runs_well(s.find(found)->value) || left_alone(s, found.resource, found.node, group)) return;
  double_run record{found.node};
  for_each_holder_of(s, found.resource, [&](const holder_key& other, const holder& h) {
    if (other.node != found.node && runs_well(h) && !h.open && acting_session(s, other.node) &&
        !not_inventoried(s, other.resource, other.node) && !left_alone(s, other.resource, other.node, group))
      record.also_on.push_back(other.node);
  });
  if (record.also_on.size() >= standing_of(s, found.resource)->may.max) t.put(key, std::move(record));
}

void forget_double_runs(transaction& t, const command::cleanup& c) {
  for (const auto& [key, found] : std::map(t.now().all<double_run_key>()))
    if ((c.resource.empty() || c.resource == key.resource) && (c.node.empty() || c.node == found.value.found_on))
      t.erase(key);
}

} // namespace troupe::cluster::rules
