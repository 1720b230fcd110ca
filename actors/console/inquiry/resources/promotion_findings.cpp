#include "actors/console/inquiry/resources/promotion_findings.hpp"

#include "actors/cluster/attributes/attributes.hpp"
#include "actors/cluster/holdings.hpp"
#include "actors/cluster/replication/fallen_scores.hpp"
#include "actors/cluster/replication/lost_primaries.hpp"
#include "messages/findings/kinds.hpp"

#include <algorithm>

namespace troupe::console {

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
  const auto best = *std::ranges::max_element(
      lagging, {}, [&](const node_name& node) { return cluster::promotion_score(s, resource, node); });
  return finding{.kind = finding_kind::replicas_lag,
                 .node = best,
                 .resource = resource,
                 .nodes = lagging,
                 .cause = cluster::fall_text(s, resource, best)};
}

} // namespace troupe::console
