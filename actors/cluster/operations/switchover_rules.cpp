#include "actors/cluster/operations/switchover_rules.hpp"

#include "actors/cluster/attributes/attributes.hpp"
#include "actors/cluster/attributes/replica_lag.hpp"
#include "actors/cluster/holdings.hpp"
#include "actors/cluster/operations/kind_rules.hpp"
#include "actors/cluster/replication/fallen_scores.hpp"
#include "actors/cluster/replication/positions.hpp"
#include "messages/causes/kinds.hpp"

#include <algorithm>

namespace troupe::cluster {

namespace switchover_detail {

using operations::switchover_phase;

std::vector<node_name> other_replicas(const state& s, const operations::switched_primary& p) {
  std::vector<node_name> out;
  for_each_holder_of(s, p.resource, [&](const holder_key& key, const holder& h) {
    const bool replica = std::holds_alternative<running>(h.now) && h.role != config::role::promoted;
    if (replica && key.node != p.from && key.node != p.to) out.push_back(key.node);
  });
  return out;
}

bool promotes_at(const operations::switched_primary& p, const command::cell& at) {
  return p.resource == at.resource && p.to == at.node;
}

// The action was accepted in this entry.
bool has_begun(const transaction& t, const command::act& a) {
  bool begun = false;
  for_each_holder_of(t.now(), a.at.resource,
                     [&](const holder_key&, const holder& h) { begun = begun || (h.open && h.open->id == t.at()); });
  return begun;
}

void note_action(const transaction& t, const command::act& a, operations::switchover_progress& p) {
  const auto moves = [&](const operations::switched_resource& r) {
    return r.resource == a.at.resource && (a.action == config::action::demote || !r.promoted);
  };
  const bool ends_service = a.action == config::action::demote || (a.action == config::action::stop && !a.migrate_to);
  if (ends_service && !p.down_since && std::ranges::any_of(p.resources, moves)) p.down_since = t.now().now();
  if (a.action == config::action::promote &&
      std::ranges::any_of(p.primaries, [&](const auto& each) { return promotes_at(each, a.at); }))
    p.promotion_begun = true;
}

} // namespace switchover_detail

std::optional<std::int32_t> effective_score(const state& s, const resource_name& resource, const node_name& node) {
  if (const auto said = promotion_score(s, resource, node)) return said->value();
  const auto* configured = standing_of(s, resource);
  const auto* r = configured != nullptr ? definition_of(s, resource, configured->defined_at) : nullptr;
  return r != nullptr && r->promotable ? r->promotable->score : std::nullopt;
}

std::optional<operations::cause> score_obstacle(const state& s, const operations::switched_primary& p) {
  const auto own = effective_score(s, p.resource, p.to);
  if (const auto* set = sync_set_of(s, p.resource)) { // these scores also depend on which instance has answered first
    if (own) return std::nullopt;
    return operations::cause{.kind = name_of(cause_kind::replica_behind),
                             .node = p.to,
                             .resource = p.resource,
                             .detail = position_obstacle(*set, p.to)};
  }
  if (!own) return operations::cause{.kind = name_of(cause_kind::no_score), .node = p.to, .resource = p.resource};
  operations::cause behind{.kind = name_of(cause_kind::replica_behind),
                           .node = p.to,
                           .resource = p.resource,
                           .detail = "its promotion score is " + std::to_string(*own)};
  const auto compared_with = [&](const node_name& node, std::int32_t score) {
    behind.nodes = {node};
    behind.detail += ", and " + node.text + " has " + std::to_string(score);
    return behind;
  };
  if (*own < 0) return behind;
  if (is_lagging(s, p.resource, p.to)) {
    behind.detail = fall_text(s, p.resource, p.to);
    return behind;
  }
  for (const auto& node : switchover_detail::other_replicas(s, p))
    if (const auto other = effective_score(s, p.resource, node); other > own) return compared_with(node, *other);
  if (is_far_behind(*own, p.from_score)) return compared_with(p.from, p.from_score);
  return std::nullopt;
}

bool switchover_forbids_promotion(const state& s, const command::cell& at) {
  using operations::switchover_phase;
  for (const auto* r : open_operations(s)) {
    const auto* p = std::get_if<operations::switchover_progress>(&r->step);
    if (p == nullptr) continue;
    for (const auto& primary : p->primaries) {
      if (!switchover_detail::promotes_at(primary, at)) continue;
      if (p->phase == switchover_phase::returning) return true;
      if (p->phase == switchover_phase::moving && score_obstacle(s, primary)) return true;
    }
  }
  return false;
}

bool has_unchanged_scores(const state& s, const operations::switched_primary& p) {
  return !p.from.empty() && p.from_score > p.to_score && effective_score(s, p.resource, p.from) == p.from_score &&
         effective_score(s, p.resource, p.to) == p.to_score;
}

void exchange_scores(transaction& t, const operations::switched_primary& p) {
  for (const auto lasts : {command::lifetime::reboot, command::lifetime::forever}) {
    const attribute_key source{p.from, lasts, promotion_attribute(p.resource)};
    const attribute_key target{p.to, lasts, source.name};
    const auto read = [&](const attribute_key& key) {
      const auto* found = t.now().find(key);
      return found != nullptr ? std::optional(found->value) : std::nullopt;
    };
    const auto write = [&](const attribute_key& key, const std::optional<attribute>& value) {
      if (value)
        t.put(key, *value);
      else if (t.now().find(key) != nullptr)
        t.erase(key);
    };
    const auto of_source = read(source);
    write(source, read(target));
    write(target, of_source);
  }
}

namespace rules {

objection prepare(const state& s, const operations::switchover& what, operations::record& r) {
  const auto& c = s.config().value;
  const auto group = std::ranges::find(c.groups, config::group_name{what.subject}, &config::group::name);
  if (group != c.groups.end())
    r.reserved.resources = group->members;
  else if (standing_of(s, resource_name{what.subject}) != nullptr)
    r.reserved.resources = {resource_name{what.subject}};
  else
    return operations::cause{.kind = name_of(cause_kind::unknown_resource), .resource = resource_name{what.subject}};
  for (const auto& node : {what.from, what.to})
    if (!node.empty() && std::ranges::count(c.nodes, node, &config::node::name) == 0)
      return operations::cause{.kind = name_of(cause_kind::unknown_node), .node = node};
  return std::nullopt;
}

void follow(transaction& t, const command::command& c, const operations::switchover&, operations::record& r) {
  auto& p = std::get<operations::switchover_progress>(r.step);
  const auto* action = std::get_if<command::act>(&c.what);
  const bool under_way =
      p.phase == operations::switchover_phase::moving || p.phase == operations::switchover_phase::returning;
  if (under_way && action != nullptr && switchover_detail::has_begun(t, *action))
    switchover_detail::note_action(t, *action, p);
  if (p.scores != operations::score_exchange::due) return;
  for (const auto& primary : p.primaries)
    if (has_unchanged_scores(t.now(), primary)) exchange_scores(t, primary);
  p.scores = operations::score_exchange::done;
}

} // namespace rules
} // namespace troupe::cluster
