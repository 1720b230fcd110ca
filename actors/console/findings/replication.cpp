// Findings about replicated resources: why none is promoted, and the advice of agents/services.
#include "actors/cluster/attributes/attributes.hpp"
#include "actors/cluster/holdings.hpp"
#include "actors/cluster/readiness.hpp"
#include "actors/cluster/replication/fallen_scores.hpp"
#include "actors/cluster/replication/lost_primaries.hpp"
#include "actors/cluster/replication/positions.hpp"
#include "actors/console/findings/finders.hpp"
#include "agents/services/advice.hpp"
#include "messages/findings/kinds.hpp"
#include "messages/types/text.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace troupe::console {

// The nodes that have not been replicas since they were the primary: "n1", or "n1 and n2".
static std::string former_primaries(const cluster::state& s, const resource_name& resource) {
  std::vector<node_name> nodes;
  for (const auto& each : s.find(cluster::replica_scores_key{resource})->value.replicas)
    if (each.as_primary > score{} && !each.has_fallen) nodes.push_back(each.node);
  return join_names(nodes, " and ");
}

std::optional<finding> withheld_promotion(const cluster::state& s, const service_line& line) {
  const auto& resource = line.resource;
  if (line.wanted != config::role::promoted) return std::nullopt;
  if (const auto* pending = cluster::pending_announcement(s, resource); pending != nullptr && !pending->failed.empty())
    return finding{.kind = finding_kind::demotion_notice_failed,
                   .node = pending->failed.front(),
                   .resource = resource,
                   .nodes = pending->failed};
  if (line.now != service_state::not_promoted || cluster::may_be_active(s, resource).promoted > 0) return std::nullopt;
  std::vector<node_name> lagging;
  bool has_other = false;
  cluster::for_each_holder_of(s, resource, [&](const cluster::holder_key& key, const cluster::holder& h) {
    if (!cluster::acting_session(s, key.node)) return;
    if (!cluster::is_lagging(s, resource, key.node))
      has_other = true;
    else if (std::holds_alternative<cluster::running>(h.now))
      lagging.push_back(key.node);
  });
  if (has_other || lagging.empty()) return std::nullopt;
  // Scores that have fallen do not tell which replica has more.
  auto f = describe({.kind = finding_kind::replicas_lag,
                     .resource = resource,
                     .name = lagging.size() == 1 ? lagging.front().text : "NODE",
                     .nodes = lagging,
                     .cause = lagging.size() == 1 ? cluster::fall_text(s, resource, lagging.front()) : ""});
  const auto former = former_primaries(s, resource);
  f.way_out = "Bring the last primary back" + (former.empty() ? "" : " on " + former) + ". " + f.way_out;
  return f;
}

namespace sync_set_findings {

using replication::sync_set;

std::string absence_of(const cluster::state& s, const node_name& node) {
  if (cluster::member_of(s, node) == nullptr) return "removed";
  if (!cluster::acting_session(s, node)) return "offline";
  const bool is_standby = s.find(cluster::directive_key{command::directive_kind::standby, node.text}) != nullptr;
  return is_standby ? "in standby" : "not running";
}

bool is_left_alone(const cluster::state& s, const sync_set& set, const node_name& node) {
  return cluster::left_alone(s, set.resource, node, cluster::group_of(s, set.resource));
}

// A promotion may have confirmed commits before it failed, so no other instance can be shown to be complete.
bool waits_for_failed_promotion(const cluster::state& s, const sync_set& set) {
  const auto* past = s.find(cluster::failure_key{set.resource, set.last_primary});
  return past != nullptr && past->value.failed_promotes > 0 && set.members.size() == 1 &&
         std::ranges::any_of(set.instances, [&](const node_name& node) { return node != set.last_primary; });
}

// "n1 (last primary, offline): no position", "n3: 90, not valid (the server has restarted)"
std::string position_text(const cluster::state& s, const sync_set& set, const node_name& node) {
  std::vector<std::string> remarks;
  if (node == set.last_primary) remarks.emplace_back("last primary");
  if (!set.is_invalid && !cluster::is_member(set, node)) remarks.emplace_back("not synchronous");
  if (!cluster::has_healthy_instance(s, set, node))
    remarks.push_back(absence_of(s, node));
  else if (is_left_alone(s, set, node))
    remarks.emplace_back("in maintenance");
  const auto name = remarks.empty() ? node.text : fmt::format("{} ({})", node.text, join_names(remarks));
  const auto* result = cluster::position_of(set, node);
  if (result == nullptr) return name + ": no position";
  if (result->is_answer()) return fmt::format("{}: {}", name, result->value.value());
  return fmt::format("{}: {} ({})", name,
                     result->value ? fmt::format("{}, not valid", result->value.value()) : "no position",
                     result->error);
}

// The running instance that loses the least, as far as is known.
std::string best_guess(const cluster::state& s, const sync_set& set) {
  std::optional<node_name> best;
  const auto value_of = [&](const node_name& node) {
    const auto* result = cluster::position_of(set, node);
    return result != nullptr ? result->value : std::nullopt;
  };
  for (const auto& node : set.instances)
    if (node != set.last_primary && cluster::has_healthy_instance(s, set, node) && value_of(node) &&
        (!best || value_of(node) > value_of(*best)))
      best = node;
  return best ? best->text : "NODE";
}

finding unproven(const cluster::state& s, const sync_set& set) {
  finding f{.kind = finding_kind::primary_unproven, .resource = set.resource, .name = best_guess(s, set)};
  std::set nodes(set.members.begin(), set.members.end());
  nodes.insert(set.instances.begin(), set.instances.end());
  std::vector<std::string> positions;
  std::vector<node_name> unasked;
  for (const auto& node : nodes) {
    positions.push_back(position_text(s, set, node));
    if (!cluster::is_member(set, node) || cluster::member_of(s, node) == nullptr) continue;
    if (!cluster::has_healthy_instance(s, set, node))
      f.nodes.push_back(node);
    else if (is_left_alone(s, set, node) && cluster::position_of(set, node) == nullptr)
      unasked.push_back(node);
  }
  f.cause = join_names(positions, "; ");
  f = describe(std::move(f));
  if (set.is_invalid)
    f.impact =
        "The cluster does not know the last primary, after a recovery, a restore or a promotion by hand. " + f.impact;
  const auto needed = std::ranges::count(f.nodes, set.last_primary) > 0 ? std::vector{set.last_primary} : f.nodes;
  if (!needed.empty())
    f.way_out = fmt::format("Bring {} back on {}. {}", set.resource.text, join_names(needed), f.way_out);
  if (!unasked.empty())
    f.way_out =
        fmt::format("End the maintenance on {}, so that it can be compared. {}", join_names(unasked), f.way_out);
  return f;
}

void add_replica_findings(std::vector<finding>& out, const cluster::state& s, const sync_set& set) {
  if (set.members.size() == 1 && cluster::standing_of(s, set.resource)->may.max > 1)
    add(out, {.kind = finding_kind::primary_alone, .node = set.primary, .resource = set.resource});
  for (const auto& node : set.instances) {
    const auto* copy = cluster::copy_state_of(set, node);
    const bool is_explained = copy != nullptr && (!copy->activity.empty() || !copy->obstacle.empty());
    if (node != set.primary && cluster::has_healthy_instance(s, set, node) && cluster::lag_of(set, node) == nullptr &&
        !is_explained)
      add(out, {.kind = finding_kind::replica_disconnected, .node = node, .resource = set.resource});
  }
}

void add_copy_findings(std::vector<finding>& out, const cluster::state& s, const sync_set& set) {
  for (const auto& copy : set.copies) {
    const auto say = [&](finding_kind kind, const std::string& cause) {
      if (!cause.empty()) add(out, {.kind = kind, .node = copy.node, .resource = set.resource, .cause = cause});
    };
    if (!cluster::has_healthy_instance(s, set, copy.node)) continue;
    say(finding_kind::replica_rebuilding, activity_text(copy));
    if (set.primary.empty() || cluster::acting_session(s, set.primary))
      say(copy.node == set.primary ? finding_kind::commits_blocked : finding_kind::replica_blocked, copy.obstacle);
    say(finding_kind::data_kept, join_names(copy.kept));
  }
}

} // namespace sync_set_findings

void add_sync_sets(cluster_status& out, const cluster::state& s) {
  for (const auto& line : out.services) {
    const auto* set = cluster::sync_set_of(s, line.resource);
    if (set == nullptr || cluster::standing_of(s, line.resource) == nullptr) continue;
    if (out.sync_sets.size() < max_shown_sync_sets) out.sync_sets.push_back(*set);
    if (!set->primary.empty() && cluster::acting_session(s, set->primary))
      sync_set_findings::add_replica_findings(out.findings, s, *set);
    sync_set_findings::add_copy_findings(out.findings, s, *set);
    const bool any_complete = std::ranges::any_of(set->instances, [&](const node_name& node) {
      return cluster::has_healthy_instance(s, *set, node) && cluster::is_candidate(s, *set, node);
    });
    const bool is_undecided = line.now == service_state::not_promoted && line.needs_resource.empty();
    if ((is_undecided && set->question != log_index{} && !any_complete) ||
        (line.wanted == config::role::promoted && sync_set_findings::waits_for_failed_promotion(s, *set))) {
      std::erase_if(out.findings, [&](const finding& f) {
        return f.kind == finding_kind::not_promoted && f.resource == line.resource;
      });
      add(out.findings, sync_set_findings::unproven(s, *set));
    }
  }
}

namespace service_advice {

agents::services::replica_set replicas_of(const cluster::state& s, const config::resource& r) {
  std::map<node_name, agents::services::replica> by_node; // the empty name collects the cluster's attributes
  for (const auto& [key, found] : s.all<cluster::attribute_key>())
    if (agents::services::is_named_after(key.name, r.name)) by_node[key.node].attributes[key.name] = found.value.value;
  cluster::for_each_holder_of(s, r.name, [&](const cluster::holder_key& at, const cluster::holder& h) {
    by_node[at.node].may_be_active = true;
    if (state_of(s, at, h) == cluster::instance_state::serving) by_node[at.node].healthy_role = h.role;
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
