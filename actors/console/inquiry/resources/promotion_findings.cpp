#include "actors/console/inquiry/resources/promotion_findings.hpp"

#include "actors/cluster/attributes/attributes.hpp"
#include "actors/cluster/holdings.hpp"
#include "actors/cluster/replication/fallen_scores.hpp"
#include "actors/cluster/replication/lost_primaries.hpp"
#include "messages/findings/kinds.hpp"
#include "messages/types/text.hpp"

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

} // namespace troupe::console
