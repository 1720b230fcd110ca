#include "actors/console/inquiry/local_status.hpp"

#include "actors/console/health/status_answer.hpp"
#include "actors/console/inquiry/summary.hpp"
#include "messages/console/failovers.hpp"
#include "messages/findings/kinds.hpp"

#include <algorithm>

namespace troupe::console {

// A node without quorum cannot publish, so its own observation replaces the published one.
static void add_observed(node_status& out, const finding& f) {
  auto same = [&](const finding& old) { return old.kind == f.kind && old.node == f.node && old.device == f.device; };
  // The published finding about a target also names the other nodes that cannot fence it.
  if (out.cluster && f.kind == finding_kind::fence_target_failing && std::ranges::any_of(out.cluster->findings, same))
    return;
  if (out.cluster) std::erase_if(out.cluster->findings, same);
  add(out.findings, f);
}

// A daemon that starts knows no node until it has read its journal, and a new node may connect before it is added.
static void forget_early_rejections(node_status& out) {
  std::erase_if(out.refused, [&](const refused_line& r) {
    return r.kind == rejection_kind::unknown_node && std::ranges::any_of(out.cluster->members, [&](const auto& m) {
             return m.configured && m.node.text == r.last_who;
           });
  });
}

node_status joined_status(local_status local, std::optional<cluster_status> whole) {
  auto& out = local.status;
  out.cluster = std::move(whole);
  if (out.cluster) // a success without quorum cannot clear the published finding
    std::erase_if(out.cluster->findings,
                  [&](const finding& f) { return f.kind == finding_kind::hook_failed && f.node == out.node; });
  for (const auto& f : local.observed) add_observed(out, f);
  if (out.cluster) forget_early_rejections(out);
  if (local.replica) {
    out.replica = line_of(*local.replica);
    if (out.cluster) set_standings(out.cluster->voters, out.node, *local.replica);
  }
  if (out.cluster) out.last_failover = last_failover_of(out.cluster->outages);
  return std::move(out);
}

node_status complete_status(local_status local, std::optional<cluster_status> whole, std::size_t rows) {
  return status_answer(joined_status(std::move(local), std::move(whole)), rows);
}

} // namespace troupe::console
