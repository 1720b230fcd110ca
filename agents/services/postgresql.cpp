// pgsql and pgsqlms report a replica that cannot replicate as healthy. pgsqlms fails to stop a crashed primary, which
// leads to fencing. pgsql asks to remove the lock file of every former primary, which is safe only for the last one.
#include "agents/services/advice.hpp"
#include "messages/findings/kinds.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace troupe::agents::services {

namespace postgresql {

using console::finding;
using console::finding_kind;

constexpr score disconnected_score{-1000}; // set by pgsqlms
// The agents report these two states only in their messages.
constexpr std::string_view crashed_primary = "(returned 9)";
constexpr std::string_view lock_file = "PGSQL.lock";

bool is_paf(const replica_set& set) {
  return set.resource.agent.type == "pgsqlms";
}

bool has_data_status(const replica_set& set, const replica& r, std::string_view status) {
  auto found = r.attributes.find(set.resource.name.text + "-data-status");
  return found != r.attributes.end() && found->second == status;
}

bool failed_with(const replica& r, std::string_view message) {
  return r.failure && r.failure->find(message) != std::string::npos;
}

finding advise(finding_kind kind, const replica_set& set, const replica& r, std::string_view step) {
  auto out = console::describe(finding{.kind = kind, .node = r.node, .resource = set.resource.name});
  out.way_out =
      fmt::format(fmt::runtime(step), fmt::arg("node", r.node.text), fmt::arg("resource", set.resource.name.text));
  return out;
}

std::optional<finding> locked_primary(const replica_set& set, const replica& r) {
  auto takes_over = [&](const replica& each) {
    return each.online && !each.standby && has_data_status(set, each, "STREAMING|SYNC");
  };
  if (!has_data_status(set, r, "LATEST") || !failed_with(r, lock_file) || std::ranges::any_of(set.replicas, takes_over))
    return {};
  // A new primary clears LATEST on the old one only in its first monitor.
  std::vector<node_name> rivals;
  for (const auto& other : set.replicas)
    if (other.node != r.node && has_data_status(set, other, "LATEST")) rivals.push_back(other.node);
  auto out = advise(finding_kind::primary_locked, set, r,
                    rivals.empty() ? "{node} was the last primary. Remove the lock file only there, then run "
                                     "`troupe cleanup {resource}`."
                                   : "Several nodes were primary. Remove the lock file only on the node with the "
                                     "newest timeline in pg_wal, then run `troupe cleanup {resource}`.");
  out.nodes = std::move(rivals);
  return out;
}

std::optional<finding> disconnected_replica(const replica_set& set, const replica& r) {
  // A replica that cannot follow the primary may stay connected without ever streaming.
  const bool is_idle = has_data_status(set, r, "DISCONNECT") || has_data_status(set, r, "STARTUP|ASYNC");
  if (is_paf(set) ? r.promotion_score != disconnected_score : !is_idle) return {};
  return advise(finding_kind::replica_disconnected, set, r,
                "If this persists, read the server's log on {node}. If it reports \"forked off\" or missing WAL, run "
                "`troupe standby {node}`, take a new base backup, and run `troupe unstandby {node}`.");
}

std::optional<finding> former_primary(const replica_set& set, const replica& r) {
  if (!is_paf(set)) {
    if (!failed_with(r, lock_file)) return {};
    auto out = advise(finding_kind::former_primary, set, r,
                      "Take a new base backup on {node} with `pg_basebackup`. Only then remove its lock file, and run "
                      "`troupe cleanup {resource}`.");
    out.what = fmt::format("{} was the primary of {}, and its data may differ from that of the new primary",
                           r.node.text, set.resource.name.text);
    return out;
  }
  if (failed_with(r, crashed_primary))
    return advise(finding_kind::former_primary, set, r,
                  "The agent cannot stop a crashed primary. Take a new base backup on {node}, and only then run "
                  "`troupe cleanup {resource}`.");
  if (!r.fenced) return {};
  // The state does not record which role a fenced node had.
  auto out = advise(finding_kind::former_primary, set, r,
                    "If `pg_controldata` on {node} reports \"in production\", take a new base backup before trouped "
                    "starts there. Otherwise {node} will be fenced again.");
  out.how = console::severity::remark;
  return out;
}

} // namespace postgresql

bool has_replication_checks(const config::resource& resource) {
  return resource.promotable && (resource.agent.type == "pgsql" || resource.agent.type == "pgsqlms");
}

// pgsql creates its lock file in these modes, and removes it only if the primary stops without a replica.
std::string demotion_warning(const config::resource& resource) {
  const auto mode = resource.params.find("rep_mode");
  if (!resource.promotable || resource.agent.type != "pgsql" || mode == resource.params.end() ||
      (mode->second != "sync" && mode->second != "async"))
    return {};
  return fmt::format("the agent keeps its lock file. Take a new base backup there, remove the lock file, and run "
                     "`troupe cleanup {}`",
                     resource.name.text);
}

// Never recommends a base backup while there is no primary, because any copy may then be the best one.
std::vector<console::finding> check_replication(const replica_set& set) {
  auto is_primary = [](const replica& r) { return r.healthy_role == config::role::promoted; };
  const bool has_primary = std::ranges::any_of(set.replicas, is_primary);
  std::vector<console::finding> out;
  for (const auto& r : set.replicas) {
    std::optional<console::finding> found;
    if (!r.healthy_role)
      found = has_primary ? postgresql::former_primary(set, r) : postgresql::locked_primary(set, r);
    else if (has_primary && !is_primary(r))
      found = postgresql::disconnected_replica(set, r);
    if (found) out.push_back(std::move(*found));
  }
  return out;
}

} // namespace troupe::agents::services
