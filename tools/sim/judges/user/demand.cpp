#include "tools/sim/judges/user/demand.hpp"

#include "actors/cluster/attributes/attributes.hpp"
#include "actors/cluster/holdings.hpp"
#include "messages/config/node_kinds.hpp"
#include "tools/sim/judges/addresses/address_rules.hpp"
#include "tools/sim/judges/user/feasibility.hpp"
#include "tools/sim/judges/user/promotion_rule.hpp"
#include "tools/sim/machines/process_table.hpp"
#include "tools/sim/requests/catalog.hpp"

namespace troupe::sim {

namespace demand_detail {

using command::directive_kind;

bool names(const situation& w, const std::string& subject, const std::string& resource) {
  return subject == resource || subject == w.relations(resource).group;
}

bool takes_resources(const situation& w, const config::node& n) {
  const auto* evacuation = w.log().find(cluster::evacuation_key{n.name});
  const auto* fence = w.log().directive(directive_kind::fence, n.name.text);
  if (fence != nullptr && fence->test_from.value_or(stamp{}) != stamp{}) return false; // it is drained for a test
  return w.quorum().contains(n.name) && !n.witness && n.runs_in.empty() && !is_gated(w, n.name) &&
         w.log().directive(directive_kind::standby, n.name.text) == nullptr &&
         w.log().directive(directive_kind::maintenance, n.name.text) == nullptr &&
         (evacuation == nullptr || evacuation->state > command::evacuation_state::running) &&
         std::ranges::none_of(w.log().all<cluster::holder_key>(), [&](const auto& h) {
           return h.first.node == n.name && cluster::needs_death(h.second.value);
         });
}

bool has_failed_out(const situation& w, const config::resource& r, const node_name& node) {
  const auto* f = w.log().find(cluster::failure_key{r.name, node});
  return f != nullptr &&
         ((f->exit_code >= 2 && f->exit_code <= 6) || (r.failure_threshold != 0 && f->count >= r.failure_threshold));
}

// After a failure on every node, the cluster may take long to leave a node on which the agent still fails.
bool can_start_on(const situation& w, const std::string& resource, const node_name& node) {
  const auto works_on = [&](const config::node& n) { return w.health().agent_ok(resource, n.name, w.now()); };
  const auto* f = w.log().find(cluster::failure_key{resource_name{resource}, node});
  if (f == nullptr) return w.health().agent_ok(resource, node, w.now());
  const bool is_recent = f->failed_starts > 0 && w.now() < w.log().time_of(f->last) + std::chrono::minutes{5};
  if (is_recent && serving_count(w, {resource}) >= most_instances(w.config(), resource)) return false; // a move
  return std::ranges::all_of(w.config().nodes, works_on);
}

bool is_allowed_on(const situation& w, const std::string& resource, const config::node& n) {
  const auto& r = *w.log().resource(resource);
  const auto* ban = directive_for(w, directive_kind::ban, resource, n.name);
  auto forbids = [&](const config::location& l) {
    return l.weight.must_not() && !l.promoted && names(w, l.what, resource) && (l.node == n.name || l.node.empty());
  };
  return (ban == nullptr || ban->role == config::role::promoted) &&
         std::ranges::none_of(w.config().locations, forbids) &&
         !(n.opt_in && config::unassigned_on(w.config(), n).contains(r.name)) && !is_unfit(w, r, n.name) &&
         !has_failed_out(w, r, n.name) && !may_be_unfit(w, r, n.name) &&
         (can_start_on(w, resource, n.name) || std::ranges::count(serving_nodes(w, {resource}), n.name) > 0);
}

bool can_be_promoted(const situation& w, const config::resource& r, const node_name& node) {
  auto has_score = [&](command::lifetime lasts) {
    return w.log().find(cluster::attribute_key{node, lasts, promotion_attribute(r.name)}) != nullptr;
  };
  const auto* f = w.log().find(cluster::failure_key{r.name, node});
  const auto* there = w.find(r.name.text, node);
  if (const auto* scores = w.log().find(cluster::replica_scores_key{r.name}))
    for (const auto& each : scores->replicas)
      if (each.node == node && each.has_fallen) return false;
  return r.promotable && there != nullptr && directive_for(w, directive_kind::ban, r.name.text, node) == nullptr &&
         (there->promoted || can_start_on(w, r.name.text, node)) &&
         (r.promotable->by_position
              ? there->promoted || can_be_shown_complete(w, r, node)
              : r.promotable->score || has_score(command::lifetime::reboot) || has_score(command::lifetime::forever)) &&
         (f == nullptr || r.promotable->failure_threshold == 0 || f->count < r.promotable->failure_threshold);
}

bool has_its_needs_on(const situation& w, const std::string& resource, const node_name& node) {
  return std::ranges::all_of(w.relations(resource).needs, [&](const auto& need) {
    const auto* there = w.find(need.resource, node);
    return !need.same_node || (there != nullptr && (there->promoted || !need.promoted));
  });
}

} // namespace demand_detail

const cluster::directive* directive_for(const situation& w, command::directive_kind kind, const std::string& resource,
                                        const node_name& node) {
  if (const auto* own = w.log().directive(kind, resource, node)) return own;
  const auto& group = w.relations(resource).group;
  return group.empty() ? nullptr : w.log().directive(kind, group, node);
}

std::vector<service> services_of(const config::cluster& c) {
  std::vector<service> all;
  for (const auto& r : c.resources) {
    all.push_back({r.name.text});
    if (r.promotable) all.push_back({r.name.text, true});
  }
  return all;
}

bool is_requested(const situation& w, const service& s) {
  using namespace demand_detail;
  const auto* said = directive_for(w, directive_kind::target_role, s.resource);
  const auto role = said != nullptr ? said->role : w.log().resource(s.resource)->target;
  auto is_missing = [&](const config::ticket& t) {
    const auto* held = w.log().find(cluster::ticket_key{t.name});
    return names(w, t.what, s.resource) && (s.promoted || !t.promoted) &&
           (held == nullptr || held->state != command::ticket_state::granted);
  };
  return (s.promoted ? role == config::role::promoted : role != config::role::stopped) &&
         std::ranges::none_of(w.config().tickets, is_missing);
}

static std::vector<service> with_its_needs(const situation& w, const service& s) {
  std::vector<service> needed{s};
  for (std::size_t i = 0; i < needed.size(); ++i)
    for (const auto& need : w.relations(needed[i].resource).needs)
      if (const service next{need.resource, need.promoted};
          (needed[i].promoted || !need.of_primary) && std::ranges::count(needed, next) == 0)
        needed.push_back(next);
  return needed;
}

bool is_wanted(const situation& w, const service& s) {
  return std::ranges::all_of(with_its_needs(w, s), [&](const service& each) { return is_requested(w, each); });
}

bool has_its_needs(const situation& w, const service& s) {
  return std::ranges::all_of(with_its_needs(w, s),
                             [&](const service& each) { return each.resource == s.resource || !is_short(w, each); });
}

bool is_left_alone(const situation& w, const std::string& resource, const node_name& node) {
  using namespace demand_detail;
  constexpr auto kind = directive_kind::maintenance;
  return !w.log().resource(resource)->managed || directive_for(w, kind, resource) != nullptr ||
         w.log().directive(kind, "") != nullptr || w.log().directive(kind, node.text) != nullptr;
}

bool is_gated(const situation& w, const node_name& node) {
  return w.log().is<cluster::joined>(node) && (w.log().lacks_storage(node) || w.now() < w.fencing_may_land_until(node));
}

bool is_unfit(const situation& w, const config::resource& r, const node_name& node) {
  if (!w.config().health || r.any_health || !w.config().health->red.must_not()) return false;
  const auto* colour =
      w.log().find(cluster::attribute_key{node, command::lifetime::reboot, std::string(health_attribute)});
  return colour != nullptr && colour->value == "red";
}

nodes allowed_nodes(const situation& w, const service& s) {
  using namespace demand_detail;
  nodes found;
  if (!is_requested(w, s) || is_left_alone(w, s.resource)) return found;
  for (const auto& n : w.config().nodes)
    if (takes_resources(w, n) && is_allowed_on(w, s.resource, n) &&
        (!s.promoted || can_be_promoted(w, *w.log().resource(s.resource), n.name)))
      found.push_back(n.name);
  return found;
}

nodes hosts_for(const situation& w, const service& s) {
  auto hosts = allowed_nodes(w, s);
  std::erase_if(hosts, [&](const auto& n) { return !demand_detail::has_its_needs_on(w, s.resource, n); });
  return hosts;
}

nodes serving_nodes(const situation& w, const service& s) {
  nodes found;
  for (const auto& [node, instance] : w.instances(s.resource)) {
    const bool cut_off = w.log().is<cluster::lost>(node) && !w.quorum().contains(node);
    if ((instance.promoted || !s.promoted) && !instance.broken && !w.health().is_paused(node) && !cut_off)
      found.push_back(node);
  }
  return found;
}

std::size_t serving_count(const situation& w, const service& s) {
  return serving_nodes(w, s).size();
}

bool is_short(const situation& w, const service& s) {
  const auto count = serving_count(w, s);
  const auto most = s.promoted ? most_promoted(w.config(), s.resource) : most_instances(w.config(), s.resource);
  return count == 0 || (count < most && count < hosts_for(w, s).size() && could_grow(w, s));
}

node_name outdated_on(const situation& w, const config::resource& r) {
  const auto wanted = parameter_text(r.params);
  for (const auto& [node, instance] : w.instances(r.name.text))
    if (instance.parameters != wanted && !instance.by_system && !instance.released && w.quorum().contains(node) &&
        !is_left_alone(w, r.name.text, node))
      return node;
  return {};
}

std::optional<duration> time_to_notice(const config::resource& r) {
  std::optional<duration> longest;
  for (const auto& m : r.monitors) {
    if (m.on_fail == config::consequence::ignore) return {};
    const auto once = m.interval + m.timeout + (r.check ? r.check->timeout : duration{});
    longest = std::max(longest.value_or(duration{}), (m.tolerate_failures + 1) * once);
  }
  return longest;
}

} // namespace troupe::sim
