#include "actors/console/inquiry/resources/sync_set_findings.hpp"

#include "actors/cluster/holdings.hpp"
#include "actors/cluster/replication/positions.hpp"
#include "messages/findings/kinds.hpp"
#include "messages/types/text.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace troupe::console {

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
  for (const auto& node : set.instances)
    if (node != set.primary && cluster::has_healthy_instance(s, set, node) && cluster::lag_of(set, node) == nullptr)
      add(out, {.kind = finding_kind::replica_disconnected, .node = node, .resource = set.resource});
}

} // namespace sync_set_findings

void add_sync_sets(cluster_status& out, const cluster::state& s) {
  for (const auto& line : out.services) {
    const auto* set = cluster::sync_set_of(s, line.resource);
    if (set == nullptr || cluster::standing_of(s, line.resource) == nullptr) continue;
    if (out.sync_sets.size() < max_shown_sync_sets) out.sync_sets.push_back(*set);
    if (!set->primary.empty() && cluster::acting_session(s, set->primary))
      sync_set_findings::add_replica_findings(out.findings, s, *set);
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

} // namespace troupe::console
