#include "actors/console/inquiry/resources/service_advice.hpp"

#include "actors/cluster/attributes/attributes.hpp"
#include "actors/cluster/holdings.hpp"
#include "actors/cluster/readiness.hpp"
#include "actors/console/inquiry/resources/promotion_findings.hpp"
#include "agents/services/advice.hpp"

#include <algorithm>

namespace troupe::console {

namespace service_advice {

agents::services::replica_set replicas_of(const cluster::state& s, const config::resource& r) {
  std::map<node_name, agents::services::replica> by_node; // the empty name collects the cluster's attributes
  for (const auto& [key, found] : s.all<cluster::attribute_key>())
    if (agents::services::is_named_after(key.name, r.name)) by_node[key.node].attributes[key.name] = found.value.value;
  cluster::for_each_holder_of(s, r.name, [&](const cluster::holder_key& at, const cluster::holder& h) {
    by_node[at.node].may_be_active = true;
    if (cluster::is_ready(h) && !h.open) by_node[at.node].healthy_role = h.role;
  });
  agents::services::replica_set out{.resource = r, .cluster_attributes = by_node[{}].attributes};
  for (const auto& n : s.config().value.nodes) {
    if (n.witness) continue;
    auto& each = out.replicas.emplace_back(std::move(by_node[n.name]));
    const auto* m = cluster::member_of(s, n.name);
    each.node = n.name;
    each.online = m != nullptr && cluster::is_present(*m);
    each.fenced = m != nullptr && std::holds_alternative<cluster::down>(m->here);
    each.standby = s.find(cluster::directive_key{command::directive_kind::standby, n.name.text}) != nullptr;
    each.promotion_score = cluster::promotion_score(s, r.name, n.name);
    if (!each.online) each.healthy_role.reset();
    if (const auto* failed = s.find(cluster::failure_key{r.name, n.name})) each.failure = failed->value.note;
  }
  return out;
}

bool first_start_is_slow(const cluster::state& s, const resource_name& r, stamp now) {
  bool up = false;
  bool slow = false;
  cluster::for_each_holder_of(s, r, [&](const cluster::holder_key&, const cluster::holder& h) {
    up = up || std::holds_alternative<cluster::running>(h.now);
    slow = slow || (h.open && h.open->action == config::action::start && now >= h.open->since + long_start);
  });
  return slow && !up;
}

} // namespace service_advice

void add_service_advice(cluster_status& out, const cluster::state& s, stamp now) {
  const auto& all = s.config().value.resources;
  for (const auto& line : out.services) {
    if (auto withheld = withheld_promotion(s, line)) {
      add(out.findings, std::move(*withheld));
      continue;
    }
    const bool undecided = line.now == service_state::not_promoted && line.needs_resource.empty();
    const bool slow = line.cloned && service_advice::first_start_is_slow(s, line.resource, now);
    if (!undecided && !slow) continue;
    auto r = std::ranges::find(all, line.resource, &config::resource::name);
    if (r == all.end()) continue;
    const auto set = service_advice::replicas_of(s, *r);
    if (auto awaited = slow ? agents::services::awaited_peers(set) : std::nullopt)
      add(out.findings, std::move(*awaited));
    else if (undecided && r->promotable && !r->promotable->by_position)
      add(out.findings, agents::services::how_to_choose_primary(set));
  }
  for (const auto& r : all)
    if (agents::services::has_replication_checks(r))
      for (auto& found : agents::services::check_replication(service_advice::replicas_of(s, r)))
        add(out.findings, std::move(found));
}

} // namespace troupe::console
