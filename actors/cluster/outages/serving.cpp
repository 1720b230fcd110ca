#include "actors/cluster/outages/serving.hpp"

#include "actors/cluster/addresses/plain_pair.hpp"
#include "actors/cluster/attributes/conditions.hpp"
#include "actors/cluster/holdings.hpp"
#include "actors/cluster/readiness.hpp"
#include "actors/cluster/requests/directive_claims.hpp"
#include "messages/config/model.hpp"

#include <algorithm>

namespace troupe::cluster::outage_rules {

namespace serving_detail {

using config::role;

role requested_role(const state& s, const config::subject& r) {
  for (const auto* named : {&r, r.parent}) {
    const auto* request = named != nullptr
                              ? s.find(directive_key{command::directive_kind::target_role, std::string(named->name)})
                              : nullptr;
    if (request == nullptr) continue;
    for (const auto* claim : claims_of(request->value))
      if (claim->origin.kind != command::origin_kind::failure_policy &&
          claim->origin.kind != command::origin_kind::shutdown_lock)
        return claim->role;
  }
  return r.as_resource->target;
}

role allowed_role(const state& s, const config::subject& r) {
  auto out = requested_role(s, r);
  for (const auto& t : s.config().value.tickets) {
    const bool applies = t.what == r.name || (r.parent != nullptr && t.what == r.parent->name);
    if (applies && !is_granted(s, t.name)) out = t.promoted && out != role::stopped ? role::started : role::stopped;
  }
  return out;
}

bool is_kept_unpromoted(const state& s, const config::subject& named) {
  return std::ranges::any_of(named.members_in(true),
                             [&](const auto* member) { return allowed_role(s, *member) != role::promoted; });
}

bool binds(const config::resolved_order& o) {
  return o.is_mandatory() && o.rule.symmetrical && !o.has_alternatives();
}

bool lacks_primary_on_purpose(const state& s, const config::subject& r) {
  for (const auto* k : r.colocations())
    if (k->rule.weight.must() && k->rule.with_role == role::promoted && is_kept_unpromoted(s, k->with)) return true;
  for (const auto* named : {&r, r.parent}) {
    if (named == nullptr) continue;
    for (const auto* o : named->as_then)
      if (binds(*o) && o->rule.first_action == config::action::promote && is_kept_unpromoted(s, o->first()))
        return true;
  }
  return false;
}

bool works(const state& s, const holder_key& key, const holder& h, bool as_primary) {
  const auto* m = member_of(s, key.node);
  if (m == nullptr || (!is_trusted(*m) && !is_observed(s, key)) || m->boot != key.boot) return false;
  if (arrives(h)) return !is_held_elsewhere(s, key); // until then it serves at the source of its migration
  const auto* up = std::get_if<running>(&h.now);
  if (up == nullptr || !up->healthy) return false;
  const auto unfinished = unfinished_action(h);
  if (unfinished == config::action::stop) {
    const auto target = arrival_of(s, key.resource);
    return target && is_trusted(*member_of(s, target->node));
  }
  if (as_primary && (h.role != role::promoted || unfinished)) return false;
  return !up->unready || up->unready->after == command::check_after::reload ||
         up->unready->after == command::check_after::promote;
}

// The failure of the only primary, or of a resource that runs once, is an outage by itself.
bool binds_to_instance(const state& s, const config::resolved_colocation& k) {
  if (!k.rule.weight.must() || k.with.clone == nullptr || !k.rule.by.empty()) return false;
  if (k.rule.with_role != role::promoted) return true;
  return s.has(feature::outage_ranges) && std::ranges::any_of(k.with.members_in(true), [](const config::subject* each) {
           return each->as_resource->promotable->max > 1;
         });
}

// `test` gets the holder on the node, or null, of each clone that the resource must run with, and whether that has to
// be a primary.
template <class Test>
std::optional<resource_name> find_companion(const state& s, const resource_name& resource, const node_name& node,
                                            Test test) {
  for (const auto* k : s.model().named(resource.text).colocations()) {
    if (!binds_to_instance(s, *k) || left_alone(s, resource, node, group_of(s, resource))) continue;
    for (const auto* member : k->with.members) {
      const auto& name = member->as_resource->name;
      const auto* held = s.find(holder_key{name, 0, node, member_of(s, node)->boot});
      const bool as_primary = k->rule.with_role == role::promoted && member->promotable();
      if (test(held != nullptr ? &held->value : nullptr, as_primary) && !left_alone(s, name, node, group_of(s, name)))
        return name;
    }
  }
  return std::nullopt;
}

// An instance that has lost its companion is stopped soon. It must not count again while the failed one is gone, is
// only starting, or is not yet promoted.
bool lacks_companion(const state& s, const holder_key& key, const outages::availability& before) {
  const bool is_down_here = before.is == outages::service_state::down && key.node == before.node;
  const auto is_missing = [&](const holder* h, bool as_primary) {
    if (h == nullptr) return is_down_here && s.version_of(key) != s.index();
    const bool is_back = std::holds_alternative<running>(h->now) && (!as_primary || h->role == role::promoted);
    return has_failed(*h) || (is_down_here && !is_back && s.has(feature::outage_ranges));
  };
  return find_companion(s, key.resource, key.node, is_missing).has_value();
}

} // namespace serving_detail

std::optional<resource_name> failed_companion(const state& s, const resource_name& resource, const node_name& node) {
  return serving_detail::find_companion(s, resource, node,
                                        [](const holder* h, bool) { return h != nullptr && has_failed(*h); });
}

std::vector<resource_name> companions_of(const state& s, const resource_name& clone) {
  std::vector<resource_name> out;
  const auto& r = s.model().named(clone.text);
  for (const auto* named : {&r, r.parent}) {
    if (named == nullptr) continue;
    for (const auto* k : named->as_with)
      if (serving_detail::binds_to_instance(s, *k))
        for (const auto* member : k->what.members) out.push_back(member->as_resource->name);
  }
  return out;
}

bool needs_primary(const state& s, const resource_name& resource) {
  const auto& r = s.model().named(resource.text);
  return r.promotable() && serving_detail::allowed_role(s, r) == config::role::promoted;
}

bool serves(const state& s, const holder_key& key, const holder& h, const outages::availability& before) {
  return serving_detail::works(s, key, h, before.as_primary) && !serving_detail::lacks_companion(s, key, before);
}

std::vector<address_condition> vital_conditions(const state& s, const resource_name& resource) {
  const auto* configured = configured_definition(s, resource);
  auto out = configured != nullptr && config::is_address(*configured) ? conditions_of(*configured)
                                                                      : std::vector<address_condition>{};
  std::erase_if(out, [](const address_condition& c) { return c.track.weight != 0; });
  return out;
}

const address::condition_result* failed_condition(const state& s, const outages::availability& a,
                                                  const node_name& node) {
  if (a.passed.empty()) return nullptr;
  for (const auto& c : vital_conditions(s, a.resource)) {
    const auto* found = c.applies_to(node) ? result_of(s, node, c.id) : nullptr;
    if (found != nullptr && found->is == address::verdict::failed && std::ranges::binary_search(a.passed, c.id))
      return found;
  }
  return nullptr;
}

bool is_wanted(const state& s, const resource_name& resource) {
  config::dependency_walk walk(
      config::dependency_walk::to_dependencies,
      {.order = serving_detail::binds, .colocation = [](const config::colocation& k) { return k.weight.must(); }});
  return std::ranges::none_of(walk.add(s.model().named(resource.text)), [&](const config::subject* r) {
    return serving_detail::allowed_role(s, *r) == config::role::stopped ||
           serving_detail::lacks_primary_on_purpose(s, *r);
  });
}

relatives relatives_of(const state& s, const resource_name& resource) {
  const config::dependency_rules rules{.order = [](const config::resolved_order& o) { return o.is_mandatory(); },
                                       .colocation = [](const config::colocation&) { return true; },
                                       .promotions = true};
  config::dependency_walk up(config::dependency_walk::to_dependencies, rules);
  config::dependency_walk down(config::dependency_walk::to_dependents, rules);
  relatives out;
  for (const auto* needed : up.add(s.model().named(resource.text))) {
    out.dependencies.insert(needed->as_resource->name);
    // A plain clone does not move, so those that depend on it have nothing to do with each other.
    if (needed->clone != nullptr && !needed->promotable() && needed->name != resource.text) continue;
    for (const auto* dependent : down.add(*needed)) out.all.insert(dependent->as_resource->name);
  }
  out.all.insert(out.dependencies.begin(), out.dependencies.end());
  return out;
}

bool has_failed(const holder& h) {
  const auto* up = std::get_if<running>(&h.now);
  return up != nullptr ? !up->healthy
                       : std::holds_alternative<failed>(h.now) || std::holds_alternative<stop_failed>(h.now);
}

} // namespace troupe::cluster::outage_rules
