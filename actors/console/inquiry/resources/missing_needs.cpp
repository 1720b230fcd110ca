#include "actors/console/inquiry/resources/missing_needs.hpp"

#include "actors/cluster/what_if.hpp"
#include "actors/scheduler/native/place_cluster.hpp"
#include "messages/config/model.hpp"
#include "messages/config/ordering.hpp"

#include <map>
#include <set>

namespace troupe::console {

namespace missing_needs {

using lines_by_name = std::map<resource_name, service_line*>;

// An earlier member of its group, or the target of a mandatory order or colocation.
resource_name down_dependency(const service_line& line, const std::map<std::string, resource_name>& down,
                              const config::model& m) {
  for (const auto& edge : m.action_order().predecessors(line.resource))
    if (edge.mandatory && down.contains(edge.other.text)) return edge.other;
  for (const auto* k : m.named(line.resource.text).colocations())
    if (k->rule.weight.must() && down.contains(k->rule.with)) return down.at(k->rule.with);
  return {};
}

// The target of a mandatory colocation of the promoted role that has no node, or not the required role.
void find_promotion_needs(cluster_status& out, const cluster::state& s) {
  if (std::ranges::count(out.services, service_state::not_promoted, &service_line::now) == 0) return;
  const auto& orders = s.model().action_order();
  const auto is_met = [&](const config::edge& e) {
    const auto* assigned = s.find(cluster::assignment_key{e.other});
    return assigned != nullptr && std::ranges::any_of(assigned->value.places, [&](const auto& p) {
             return e.first_action != config::action::promote || p.role == config::role::promoted;
           });
  };
  for (auto& line : out.services)
    for (const auto& e : orders.colocated_with(line.resource))
      if (line.now == service_state::not_promoted && !is_met(e)) line.needs_resource = e.other;
}

// Asks the scheduler what it would do if all nodes were online.
void find_offline_nodes(const lines_by_name& unplaced, const cluster::state& s) {
  std::set<node_name> offline;
  for (const auto& [key, m] : s.all<cluster::member_key>())
    if (m.value.configured && (!std::holds_alternative<cluster::joined>(m.value.here) || s.now() < m.value.acts_from))
      offline.insert(key.node);
  if (offline.empty()) return;
  const auto all_online = cluster::what_if(s, [&](cluster::transaction& t) {
    for (const auto& node : offline) {
      cluster::suppose_online(t, node);
      t.erase(cluster::directive_key{command::directive_kind::standby, node.text});
    }
  });
  for (const auto& item : scheduler::place_cluster(all_online).items)
    for (const auto& place : item.places)
      if (offline.contains(place.node) && unplaced.contains(item.resource))
        unplaced.at(item.resource)->needs_node = place.node;
}

} // namespace missing_needs

void add_missing_needs(cluster_status& out, const cluster::state& s) {
  missing_needs::find_promotion_needs(out, s);
  missing_needs::lines_by_name unplaced;
  std::map<std::string, resource_name> down; // a group maps to its first member that is down
  for (auto& line : out.services) {
    if (line.now == service_state::nowhere) unplaced[line.resource] = &line;
    if (line.now == service_state::good) continue;
    down.emplace(line.resource.text, line.resource);
    if (!line.group.empty()) down.emplace(line.group, line.resource);
  }
  if (unplaced.empty()) return;
  for (const auto& [name, line] : unplaced)
    line->needs_resource = missing_needs::down_dependency(*line, down, s.model());
  missing_needs::find_offline_nodes(unplaced, s);
}

} // namespace troupe::console
