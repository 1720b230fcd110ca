#include "actors/cluster/replication/fallen_scores.hpp"

#include "actors/cluster/attributes/attributes.hpp"
#include "actors/cluster/attributes/replica_lag.hpp"
#include "actors/cluster/holdings.hpp"

#include <algorithm>
#include <map>
#include <set>

namespace troupe::cluster {

namespace fall_detail {

using replication::replica_score;

const replica_score* find_replica(const state& s, const resource_name& resource, const node_name& node) {
  const auto* found = s.find(replica_scores_key{resource});
  if (found == nullptr) return nullptr;
  const auto& all = found->value.replicas;
  const auto at = std::ranges::lower_bound(all, node, {}, &replica_score::node);
  return at != all.end() && at->node == node ? &*at : nullptr;
}

bool has_replica_scores(const state& s, const resource_name& resource) {
  const auto* configured = standing_of(s, resource);
  if (configured == nullptr || configured->may.promoted_max == 0) return false;
  const auto* r = definition_of(s, resource, configured->defined_at);
  return r != nullptr && r->promotable && !r->promotable->by_position && !r->promotable->agent_elects;
}

// It may take writes until its demotion has finished.
bool is_running_primary(const state& s, const holder_key& key, const holder& h) {
  const auto* up = std::get_if<running>(&h.now);
  const auto* m = member_of(s, key.node);
  const bool is_idle_or_demoting = !h.open || h.open->action == config::action::demote;
  return h.role == config::role::promoted && up != nullptr && up->healthy && is_idle_or_demoting && m != nullptr &&
         is_trusted(*m) && m->boot == key.boot;
}

// A score that an instance had as the primary, or got while there was none, says nothing about its lag. It is kept in
// `as_primary`, and ignored until it changes.
void note_without_primary(replica_score& known, score said) {
  if (known.has_fallen)
    known.as_primary = is_far_behind(said.value(), known.best.value()) ? score{} : said;
  else if (known.as_primary > score{} || (known.best > score{} && said > known.best))
    known.as_primary = std::max(known.as_primary, said);
}

// A replica that lags has got its usual score while there was no primary, for example at its start. Without that score,
// the agent has to judge the replica again, and its next score counts even if it is the same.
void drop_untested_score(transaction& t, const resource_name& resource, replica_score& known) {
  if (!known.has_fallen || known.as_primary == score{}) return;
  if (promotion_score(t.now(), resource, known.node) == known.as_primary)
    for (const auto lasts : {command::lifetime::reboot, command::lifetime::forever})
      t.erase(attribute_key{known.node, lasts, promotion_attribute(resource)});
  known.as_primary = {};
}

void note_under_primary(replica_score& known, score said) {
  if (known.as_primary > score{} && said == known.as_primary) return;
  known.as_primary = {};
  known.best = std::max(known.best, said);
  known.has_fallen = known.best > score{} && is_far_behind(said.value(), known.best.value());
}

void follow(transaction& t, const resource_name& resource) {
  const auto& s = t.now();
  const replica_scores_key key{resource};
  if (!has_replica_scores(s, resource)) return t.erase(key);
  std::map<node_name, replica_score> by_node;
  if (const auto* before = s.find(key))
    for (const auto& each : before->value.replicas) by_node.emplace(each.node, each);
  std::set<node_name> promoted;
  std::set<node_name> primaries; // not those that are being demoted: they may already have a replica's score
  bool has_primary = false;
  for_each_holder_of(s, resource, [&](const holder_key& at, const holder& h) {
    by_node.try_emplace(at.node, replica_score{at.node});
    if (h.role == config::role::promoted) promoted.insert(at.node);
    if (!is_running_primary(s, at, h)) return;
    has_primary = true;
    if (!h.open) primaries.insert(at.node);
  });
  replication::replica_scores next{resource};
  for (auto& [node, known] : by_node) {
    if (const auto* m = member_of(s, node); m == nullptr || !m->configured) continue;
    if (has_primary && !promoted.contains(node)) drop_untested_score(t, resource, known);
    const auto said = promotion_score(s, resource, node);
    if (primaries.contains(node))
      known = {.node = node, .as_primary = std::max(said.value_or(score{}), score{})};
    else if (said && (!has_primary || promoted.contains(node)))
      note_without_primary(known, *said);
    else if (said)
      note_under_primary(known, *said);
    if (known != replica_score{node}) next.replicas.push_back(known);
  }
  if (next.replicas.empty())
    t.erase(key);
  else
    t.put(key, std::move(next));
}

// An agent that is asked to promote one replica may compare it with the others, and give a better one the score.
void follow_election(transaction& t, const node_name& author, const command::attribute_item& item) {
  const auto& s = t.now();
  const resource_name resource{std::string(promoted_resource(item.name))};
  const auto* elected = find_replica(s, resource, item.node);
  const auto* m = member_of(s, author);
  if (elected == nullptr || m == nullptr || item.node == author || !item.value) return;
  const auto* candidate = s.find(holder_key{resource, 0, author, m->boot});
  if (candidate == nullptr || !candidate->value.open || candidate->value.open->action != config::action::promote)
    return;
  if (const auto said = score_of(*item.value); said && !is_far_behind(said->value(), elected->best.value()))
    rules::forget_fall(t, resource, item.node);
}

std::set<resource_name> concerned_by(const transaction& t, const command::command& c) {
  const auto& s = t.now();
  std::set<resource_name> out;
  const auto add = [&](const resource_name& resource) {
    const auto* configured = standing_of(s, resource);
    if (configured != nullptr && configured->may.promoted_max > 0) out.insert(resource);
  };
  // A primary may be trusted again.
  bool all = std::holds_alternative<command::node_joined>(c.what) || std::holds_alternative<command::suspected>(c.what);
  for (const auto& key : t.touched()) {
    if (const auto* held = std::get_if<holder_key>(&key)) add(held->resource);
    if (const auto* attribute = std::get_if<attribute_key>(&key))
      add(resource_name{std::string(promoted_resource(attribute->name))});
    all = all || std::holds_alternative<configuration_key>(key) || std::holds_alternative<charter_key>(key);
  }
  if (!all) return out;
  for (const auto& [name, configured] : s.config().resources)
    if (configured.may.promoted_max > 0) out.insert(name);
  for (const auto& [key, found] : s.all<replica_scores_key>()) out.insert(key.resource);
  return out;
}

} // namespace fall_detail

bool is_lagging(const state& s, const resource_name& resource, const node_name& node) {
  const auto* known = fall_detail::find_replica(s, resource, node);
  return known != nullptr && known->has_fallen;
}

std::string fall_text(const state& s, const resource_name& resource, const node_name& node) {
  const auto best = fall_detail::find_replica(s, resource, node)->best.value();
  const auto said = promotion_score(s, resource, node);
  if (said && is_far_behind(said->value(), best))
    return "its promotion score has fallen from " + std::to_string(best) + " to " +
           (said->must_not() ? "-INFINITY" : std::to_string(said->value()));
  return "its promotion score fell far below " + std::to_string(best) + ", and has not recovered under a primary";
}

void rules::follow_scores(transaction& t, const command::command& c) {
  if (!t.now().has(feature::fallen_scores)) return;
  if (const auto* written = std::get_if<command::attributes>(&c.what); written != nullptr && !c.from.by.user)
    for (const auto& item : written->items) fall_detail::follow_election(t, c.from.by.node, item);
  for (const auto& resource : fall_detail::concerned_by(t, c)) fall_detail::follow(t, resource);
}

void rules::forget_fall(transaction& t, const resource_name& resource, const node_name& node) {
  if (!is_lagging(t.now(), resource, node)) return;
  t.update(replica_scores_key{resource}, [&](replication::replica_scores& record) {
    std::erase_if(record.replicas, [&](const auto& each) { return each.node == node; });
  });
}

} // namespace troupe::cluster
