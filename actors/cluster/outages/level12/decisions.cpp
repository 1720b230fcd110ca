// Which instances count, which resources a command concerns, and when an alert is due.
#include "actors/cluster/holdings.hpp"
#include "actors/cluster/outages/level12/outages.hpp"
#include "actors/cluster/outages/level12/quorum_gap.hpp"
#include "actors/cluster/outages/notices.hpp"
#include "actors/cluster/outages/serving.hpp"
#include "messages/config/model.hpp"

namespace troupe::cluster::outage_rules::level12 {

// The node was off, or has stopped the instance for lack of quorum. Other resources wait for that node's next word, but
// a clone restarts elsewhere first, and its outage would be missed.
static bool is_outdated(const state& s, const holder_key& key, bool as_primary) {
  const auto& r = s.model().named(key.resource.text);
  if (r.clone == nullptr || (as_primary && r.as_resource->promotable->max == 1)) return false;
  const auto gap = unheard_since_gap(s, key.node);
  return gap && (stops_without_quorum(s) || is_recent(s, *gap)) &&
         !left_alone(s, key.resource, key.node, group_of(s, key.resource));
}

// After an outage, an instance counts only when its node has probed it in the current session.
std::optional<node_name> serving_node(const state& s, const outages::availability& before) {
  std::optional<node_name> found;
  for_each_holder_of(s, before.resource, [&](const holder_key& key, const holder& h) {
    if ((found && key.node != before.node) || !serves(s, key, h, before) || is_outdated(s, key, before.as_primary))
      return;
    if (before.is == outages::service_state::serving || !not_inventoried(s, key.resource, key.node)) found = key.node;
  });
  return found;
}

scope whole_scope_of(const transaction& t, const command::command& c) {
  const auto& s = t.now();
  auto out = scope_of(t, c);
  // A join may show that quorum was missing, so that the instances of clones on other nodes no longer count.
  const auto* join = std::get_if<command::node_joined>(&c.what);
  if (join != nullptr && s.find(absence_key{join->node}) != nullptr)
    for (const auto& [key, held] : s.all<holder_key>())
      if (s.model().named(key.resource.text).clone != nullptr) out.resources.try_emplace(key.resource);
  const auto* report = std::get_if<command::report>(&c.what);
  if (report != nullptr && !s.all<absence_key>().empty()) // after a gap, any report shows that the node's clones count
    for (const auto& [key, stored] : s.all<outage_key>()) {
      if (stored.value.is_over() || !outages::is_of_node(stored.value.why.kind)) continue;
      for (const auto& each : stored.value.resources)
        if (each.is == outages::service_state::down && s.model().named(each.resource.text).clone != nullptr)
          out.resources.try_emplace(each.resource);
    }
  return out;
}

std::optional<outages::notice_kind> decide_notice(const state& s, const command::command& c, outages::record& o) {
  using outages::alert_state;
  const bool is_preliminary = o.why.kind == outages::cause_kind::lease_expired || awaits_stand_in(s, o);
  if (o.alert == alert_state::deferred)
    return is_preliminary && s.now() < o.due_at ? std::nullopt : std::optional(announce(s, c, o));
  const auto* stored = s.find(outage_key{o.id});
  const bool was_over = stored == nullptr || stored->value.is_over();
  if (was_over != o.is_over()) restart_timer(s, o);
  // A record can be over before it is made, and can turn out not to be planned.
  const bool is_news = stored == nullptr || stored->value.is_planned() || (was_over && !o.is_over());
  if (is_news && !o.is_planned() && o.alert == alert_state::none) {
    if (!is_preliminary) return announce(s, c, o);
    o.alert = alert_state::deferred;
    o.due_at = s.now() + tolerate_of(s);
  }
  return overdue_or_ended(s, o);
}

} // namespace troupe::cluster::outage_rules::level12
