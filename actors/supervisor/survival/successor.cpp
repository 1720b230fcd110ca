#include "actors/supervisor/survival/successor.hpp"

#include "actors/cluster/attributes/attributes.hpp"
#include "actors/cluster/attributes/replica_lag.hpp"
#include "actors/cluster/instance_state.hpp"
#include "actors/cluster/replication/fallen_scores.hpp"
#include "actors/cluster/replication/positions.hpp"
#include "agents/needs.hpp"
#include "agents/ocf/exit_codes.hpp"

#include <fmt/format.h>

namespace troupe::supervisor {

namespace successor_detail {

using config::role;

constexpr const char* elected_score = "1";

role working_role(const cluster::state& s, const resource_name& resource, const node_name& node) {
  auto best = role::stopped;
  cluster::for_each_holder_of(s, resource, [&](const cluster::holder_key& key, const cluster::holder& h) {
    if (key.node != node || !works(state_of(s, key, h))) return;
    const bool is_being_promoted = h.open && h.open->action == config::action::promote;
    best = std::max(best, is_being_promoted ? role::started : h.role);
  });
  return best;
}

struct scored_node {
  node_name node;
  std::int32_t score = 0;
};

// The primary with the highest score, on another node. Its score is 0 if there is none.
scored_node best_primary(const cluster::state& s, const resource_name& resource, const node_name& except) {
  scored_node best;
  cluster::for_each_holder_of(s, resource, [&](const cluster::holder_key& key, const cluster::holder& h) {
    if (key.node == except || h.role != role::promoted) return;
    if (const auto said = cluster::promotion_score(s, resource, key.node); said && said->value() > best.score)
      best = {key.node, said->value()};
  });
  return best;
}

// A member that lags takes longer to apply what it has received, but loses nothing.
takeover judge_position(const cluster::state& s, const replication::sync_set& set, const node_name& node) {
  const bool follows = cluster::is_member(set, node) && cluster::lag_of(set, node) != nullptr;
  const bool is_able =
      set.question == log_index{} ? follows || node == set.last_primary : cluster::is_candidate(s, set, node);
  return is_able ? takeover::able : takeover::no_score;
}

// The key `promotable.score` allows a promotion without the agent's score, and shows no lag.
takeover judge_score(const cluster::state& s, const resource_name& resource, const node_name& node) {
  const auto* r = cluster::configured_definition(s, resource);
  if (r == nullptr || !r->promotable) return takeover::no_score;
  if (const auto* set = cluster::sync_set_of(s, resource)) return judge_position(s, *set, node);
  const auto scoring = agents::scoring_of(*r);
  const auto said = cluster::promotion_score(s, resource, node);
  if (cluster::is_lagging(s, resource, node) && said.value_or(score{}) >= score{}) return takeover::lags;
  if (!said && scoring.elects) return takeover::agent_decides;
  if (!said) return r->promotable->score ? takeover::able : takeover::no_score;
  if (said->value() < 0) return takeover::no_score;
  if (s.has(feature::fallen_scores)) return takeover::able;
  if (!scoring.shows_lag) return takeover::able;
  return cluster::is_far_behind(said->value(), best_primary(s, resource, node).score) ? takeover::lags : takeover::able;
}

} // namespace successor_detail

takeover judge_successor(const cluster::state& s, const resource_name& resource, const node_name& node,
                         config::role role) {
  using namespace successor_detail;
  const auto present = working_role(s, resource, node);
  if (present >= role) return takeover::able;
  const bool promotes = role == config::role::promoted;
  if (const auto* past = s.find(cluster::failure_key{resource, node})) {
    const bool starts = present == config::role::stopped;
    if (starts && agents::ocf::reach_of(past->value.exit_code) >= agents::ocf::reach::node) return takeover::cannot_run;
    if (starts && past->value.failed_starts > 0) return takeover::start_failed;
    if (promotes && past->value.failed_promotes > 0) return takeover::promote_failed;
  }
  const auto by_score = promotes ? judge_score(s, resource, node) : takeover::able;
  const auto* m = cluster::member_of(s, node);
  return m != nullptr && s.now() < m->acts_from ? std::min(by_score, takeover::gated) : by_score;
}

std::string lag_text(const cluster::state& s, const resource_name& resource, const node_name& node) {
  if (cluster::is_lagging(s, resource, node)) return cluster::fall_text(s, resource, node);
  const auto own = cluster::promotion_score(s, resource, node).value_or(score{});
  const auto primary = successor_detail::best_primary(s, resource, node);
  return fmt::format("its promotion score is {}, and {} has {}", own.value(), primary.node.text, primary.score);
}

std::optional<node_name> lagging_replica(const cluster::state& s, const resource_name& resource) {
  std::optional<node_name> found;
  cluster::for_each_holder_of(s, resource, [&](const cluster::holder_key& key, const cluster::holder& h) {
    if (!found && cluster::is_lagging(s, resource, key.node) && works(state_of(s, key, h)) &&
        judge_successor(s, resource, key.node, config::role::promoted) == takeover::lags)
      found = key.node;
  });
  return found;
}

std::vector<command::attribute_item> doubtful_promotion_scores(const cluster::state& s) {
  std::vector<command::attribute_item> scores;
  for (const auto& [key, found] : s.all<cluster::failure_key>())
    if (const auto* r = cluster::configured_definition(s, key.resource);
        r != nullptr && r->promotable && cluster::acting_session(s, key.node) &&
        cannot_start(judge_successor(s, key.resource, key.node, config::role::started)))
      scores.push_back({key.node, command::lifetime::reboot, promotion_attribute(key.resource), "-INFINITY"});
  return scores;
}

bool agent_elects(const cluster::state& s, const resource_name& resource) {
  const auto* r = cluster::configured_definition(s, resource);
  return r != nullptr && agents::scoring_of(*r).elects;
}

std::vector<command::attribute_item> election_scores(const cluster::state& s, const resource_name& resource) {
  if (!agent_elects(s, resource)) return {};
  std::vector<command::attribute_item> scores;
  std::uint32_t replicas = 0;
  cluster::for_each_holder_of(s, resource, [&](const cluster::holder_key& key, const cluster::holder& h) {
    if (h.role == config::role::promoted || !works(state_of(s, key, h))) return;
    ++replicas;
    if (!cluster::promotion_score(s, resource, key.node))
      scores.push_back(
          {key.node, command::lifetime::reboot, promotion_attribute(resource), successor_detail::elected_score});
  });
  const bool needs_more = agents::scoring_of(*cluster::configured_definition(s, resource)).needs_all_but_one &&
                          replicas + 1 < cluster::standing_of(s, resource)->may.max;
  if (needs_more) scores.clear();
  return scores;
}

void suppose_election(cluster::transaction& t, const resource_name& resource) {
  for (const auto& each : election_scores(t.now(), resource))
    t.put(cluster::attribute_key{each.node, each.lasts, each.name}, {successor_detail::elected_score});
}

} // namespace troupe::supervisor
