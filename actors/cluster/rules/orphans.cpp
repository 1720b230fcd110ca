#include "actors/cluster/rules/orphans.hpp"

#include "actors/cluster/attributes/attributes.hpp"
#include "actors/cluster/holdings.hpp"
#include "actors/cluster/requests/directive_claims.hpp"
#include "actors/cluster/requests/removed_requests.hpp"
#include "actors/cluster/requests/tickets.hpp"
#include "messages/config/sites.hpp"

#include <algorithm>

namespace troupe::cluster::rules {

namespace orphan_rules {

using command::directive_kind;
using command::origin_kind;

// Unconfigured objects that are known to have existed. A score or a grant can also be set before its object is added.
struct ended_objects {
  std::set<resource_name> resources{};
  std::set<std::string> tickets{};
};

// Has one is_orphan() for each kind of record, so a new kind does not compile until it says what it belongs to.
class ownership {
public:
  ownership(const state& s, const ended_objects& ended)
    : s_(s)
    , ended_(ended) {
    for (const auto& g : s.config().value.groups) groups_.insert(g.name.text);
    for (const auto& [key, found] : s.all<directive_key>())
      for (const auto* claim : claims_of(found.value))
        if (claim->origin.kind == origin_kind::former_group && exists(resource_name{key.subject}))
          protecting_groups_.insert(claim->origin.name);
  }

  // Of a node.
  bool is_orphan(const inventory_key& key, const auto&) const { return !exists(key.node); }
  bool is_orphan(const attempt_key& key, const auto&) const { return !exists(key.target); }
  bool is_orphan(const lease_key& key, const auto&) const { return !exists(key.node); }
  bool is_orphan(const address_lease_key& key, const auto&) const { return !exists(key.node); }
  bool is_orphan(const tracking_key& key, const auto&) const { return !exists(key.node); }
  bool is_orphan(const quorum_gap_key&, const auto&) const { return false; }
  bool is_orphan(const absence_key& key, const auto&) const { return !exists(key.node); }
  bool is_orphan(const former_findings_key& key, const auto&) const { return !exists(key.node); }
  bool is_orphan(const storage_key& key, const auto&) const { return !exists(key.node); }
  bool is_orphan(const fork_key& key, const auto&) const { return !exists(key.node); }
  bool is_orphan(const evacuation_key& key, const auto&) const { return !exists(key.node); }
  bool is_orphan(const plug_key& key, const auto&) const { return !exists(key.target); }
  bool is_orphan(const findings_key& key, const auto&) const { return !key.node.empty() && !exists(key.node); }

  // Of a resource.
  bool is_orphan(const definition_key& key, const auto&) const { return !exists(key.resource); }
  bool is_orphan(const assignment_key& key, const auto&) const { return !is_configured(key.resource); }
  bool is_orphan(const notices_key& key, const auto&) const { return !exists(key.resource); }
  bool is_orphan(const untold_key& key, const auto&) const { return !is_configured(key.resource); }
  bool is_orphan(const sync_set_key& key, const auto&) const { return !exists(key.resource); }
  bool is_orphan(const replica_scores_key& key, const auto&) const { return !is_configured(key.resource); }
  bool is_orphan(const double_run_key& key, const auto&) const { return !is_configured(key.resource); }
  bool is_orphan(const succession_key& key, const auto&) const { return !is_configured(key.resource); }

  // Of both.
  bool is_orphan(const failure_key& key, const auto&) const {
    if (!exists(key.node) || !exists(key.resource)) return true;
    return has_ended(key.resource) && may_be_active_on(s_, key.resource, key.node).active == 0;
  }
  bool is_orphan(const attribute_key& key, const entry<attribute>& found) const {
    if (key.node.empty()) return false;
    return !exists(key.node) || is_orphaned_score(key.name, found.value.value, found.origin);
  }
  bool is_orphan(const delayed_key& key, const entry<command::delayed_value>& found) const {
    return !exists(key.node) || is_orphaned_score(key.name, found.value.value.value_or("0"), found.origin);
  }
  bool is_orphan(const directive_key& key, const auto&) const {
    const resource_name resource{key.subject};
    const bool is_service = is_configured(resource) || groups_.contains(key.subject);
    switch (key.kind) {
    case directive_kind::standby:
    case directive_kind::fence: return !exists(node_name{key.subject});
    case directive_kind::maintenance:
      return !key.subject.empty() && !is_service && !exists(node_name{key.subject}) && !exists(resource) &&
             !protecting_groups_.contains(key.subject);
    case directive_kind::ban: return !is_service || !exists(key.node);
    case directive_kind::target_role:
    case directive_kind::move:
    case directive_kind::restart: return !is_service;
    case directive_kind::shutdown:
    case directive_kind::rolling: break;
    }
    return false;
  }

  bool is_orphan(const ticket_key& key, const auto&) const { return ended_.tickets.contains(key.name); }

  // Only a stop, a probe or a proof removes a holder [K1].
  bool is_orphan(const holder_key&, const auto&) const { return false; }
  // The configuration itself.
  bool is_orphan(const configuration_key&, const auto&) const { return false; }
  bool is_orphan(const member_key&, const auto&) const { return false; }
  // Of the cluster. A token can name a node that does not exist yet.
  bool is_orphan(const charter_key&, const auto&) const { return false; }
  bool is_orphan(const client_key&, const auto&) const { return false; }
  bool is_orphan(const calendars_key&, const auto&) const { return false; }
  bool is_orphan(const clock_history_key&, const auto&) const { return false; }
  bool is_orphan(const token_key&, const auto&) const { return false; }
  // The leader's alerts actor removes it with its alert.
  bool is_orphan(const alert_progress_key&, const auto&) const { return false; }
  // follow_outages() removes it with its resource, after it has left its outage.
  bool is_orphan(const availability_key&, const auto&) const { return false; }
  // History, which has its own limits. An open operation ends by its own rules when its subject is removed.
  bool is_orphan(const operation_key&, const auto&) const { return false; }
  bool is_orphan(const kept_version_key&, const auto&) const { return false; }
  bool is_orphan(const outage_key&, const auto&) const { return false; }
  bool is_orphan(const news_key&, const auto&) const { return false; }
  bool is_orphan(const cleanup_key&, const auto&) const { return false; }
  bool is_orphan(const steady_clock_key&, const auto&) const { return false; }
  bool is_orphan(const availability_log_key&, const auto&) const { return false; } // it outlasts its resource
  bool is_orphan(const incident_key&, const auto&) const { return false; }
  bool is_orphan(const recovery_key&, const auto&) const { return false; }

  // Of a directive whose subject exists.
  [[nodiscard]] bool is_orphaned_claim(const directive_key& key, const directive& claim) const {
    if (!claim.to.empty() && !exists(claim.to)) return true;
    const resource_name resource{key.subject};
    const auto& name = claim.origin.name;
    switch (claim.origin.kind) {
    case origin_kind::site: return config::site_of(s_.config().value, node_name{key.subject}) != name;
    case origin_kind::former_group: return group_of(s_, resource) == name;
    case origin_kind::ticket: // a removed resource stays frozen; fence requests end in revoke_ticket_rules.cpp
      return key.kind == directive_kind::maintenance && (is_configured(resource) || groups_.contains(key.subject)) &&
             !needs_ticket(s_.config().value, key.subject, name, config::ticket_loss::freeze);
    default: return false;
    }
  }

  [[nodiscard]] bool exists(const node_name& node) const { return member_of(s_, node) != nullptr; }

private:
  [[nodiscard]] bool is_configured(const resource_name& r) const { return standing_of(s_, r) != nullptr; }
  [[nodiscard]] bool exists(const resource_name& r) const { return is_configured(r) || is_held(s_, r); }
  [[nodiscard]] bool has_ended(const resource_name& r) const {
    return !is_configured(r) && ended_.resources.contains(r);
  }

  // An operator may set a score before the resource is added, or use such a name for another purpose.
  [[nodiscard]] bool is_orphaned_score(const std::string& name, const std::string& value, const because& set) const {
    const resource_name r{std::string(promoted_resource(name))};
    if (r.empty()) return false;
    return has_ended(r) || (!exists(r) && set.why == reason::result && score_of(value));
  }

  const state& s_;
  const ended_objects& ended_;
  std::set<std::string> groups_, protecting_groups_;
};

// The last loss of a removed node still counts for the brake [K8]. The earlier ones would make a namesake rest.
void trim_losses(transaction& t, const ownership& owned) {
  auto losses = t.now().constitution().recent_losses;
  std::set<node_name> seen;
  for (auto at = losses.size(); at-- > 0;)
    if (!owned.exists(losses[at].node) && !seen.insert(losses[at].node).second)
      losses.erase(losses.begin() + static_cast<std::ptrdiff_t>(at));
  t.update(charter_key{}, [&](charter& c) { c.recent_losses = losses; });
}

// Records that stay, but name an object that is gone.
void trim_references(transaction& t, const ownership& owned) {
  const auto is_on_removed_node = [&](const command::placement& place) { return !owned.exists(place.node); };
  std::vector<assignment_key> assignments;
  for (const auto& [key, found] : t.now().all<assignment_key>())
    if (std::ranges::any_of(found.value.places, is_on_removed_node)) assignments.push_back(key);
  for (const auto& key : assignments)
    t.update(key, [&](assignment& a) { std::erase_if(a.places, is_on_removed_node); });

  std::vector<directive_key> directives;
  for (const auto& [key, found] : t.now().all<directive_key>()) directives.push_back(key);
  for (const auto& key : directives)
    drop_claims_if(t, key, [&](const directive& claim) { return owned.is_orphaned_claim(key, claim); });
  trim_losses(t, owned);
}

void sweep(transaction& t, const ended_objects& ended) {
  const ownership owned(t.now(), ended);
  std::vector<record_key> orphans;
  t.now().for_each([&](const auto& key, const auto& found) {
    if (owned.is_orphan(key, found)) orphans.emplace_back(key);
  });
  std::vector<directive_key> directives;
  for (const auto& key : orphans)
    if (const auto* d = std::get_if<directive_key>(&key)) directives.push_back(*d);
  keep_for_rollback(t, directives);
  for (const auto& key : orphans) std::visit([&](const auto& typed) { t.erase(typed); }, key);
  trim_references(t, owned);
}

// A removed resource is still active, and `next` gives its name to another service.
bool is_replaced(const state& s, const config::resource& next) {
  if (standing_of(s, next.name) != nullptr) return false;
  return any_holder_of(s, next.name, [&](const holder_key&, const holder& h) {
    const auto* had = definition_of(s, next.name, h.definition);
    return had == nullptr || !config::is_same_service(*had, next);
  });
}

// A resource that leaves its group stays in the group's maintenance until that ends.
void inherit_maintenance(transaction& t, const resource_name& resource, const std::string& group) {
  const auto* of_group = t.now().find(directive_key{directive_kind::maintenance, group});
  if (of_group == nullptr) return;
  put_claim(t, {directive_kind::maintenance, resource.text}, {origin_kind::former_group, group},
            {.owner = of_group->value.owner, .note = of_group->value.note});
}

} // namespace orphan_rules

removals prepare_removals(transaction& t, const config::cluster& next) {
  const auto& s = t.now();
  if (s.find(configuration_key{}) == nullptr) return {};
  removals removed;
  for (const auto& [name, configured] : s.config().resources) removed.resources.insert(name);
  removed.tickets = configured_tickets(s.config().value);
  for (const auto& kept : configured_tickets(next)) removed.tickets.erase(kept);
  std::set<resource_name> replaced;
  for (const auto& r : next.resources) {
    removed.resources.erase(r.name);
    if (orphan_rules::is_replaced(s, r)) replaced.insert(r.name);
  }
  for (const auto& g : s.config().value.groups)
    for (const auto& r : g.members) removed.former_groups[r] = g.name.text;
  for (const auto& g : next.groups)
    for (const auto& r : g.members)
      if (auto was = removed.former_groups.find(r); was != removed.former_groups.end() && was->second == g.name.text)
        removed.former_groups.erase(was);
  orphan_rules::sweep(t, {replaced}); // also what an agent or an operator has written since the removal
  return removed;
}

void finish_removals(transaction& t, const removals& removed) {
  for (const auto& [r, group] : removed.former_groups)
    if (standing_of(t.now(), r) != nullptr || is_held(t.now(), r)) orphan_rules::inherit_maintenance(t, r, group);
  auto ended = removed.resources;
  std::erase_if(ended, [&](const resource_name& r) { return is_held(t.now(), r); });
  orphan_rules::sweep(t, {ended, removed.tickets});
}

void forget_stopped_orphans(transaction& t) {
  const auto& s = t.now();
  std::set<resource_name> ended;
  for (const auto& key : t.touched())
    if (const auto* at = std::get_if<holder_key>(&key))
      if (standing_of(s, at->resource) == nullptr && !is_held(s, at->resource)) ended.insert(at->resource);
  if (!ended.empty()) orphan_rules::sweep(t, {ended});
}

void forget_scores_of_machine(transaction& t, const node_name& node) {
  for (const auto& [r, configured] : t.now().config().resources) {
    const attribute_key key{node, command::lifetime::forever, promotion_attribute(r)};
    if (const auto* found = t.now().find(key); found != nullptr && found->origin.why == reason::result) t.erase(key);
  }
}

} // namespace troupe::cluster::rules
