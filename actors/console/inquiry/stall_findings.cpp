#include "actors/console/inquiry/stall_findings.hpp"

#include "actors/cluster/holdings.hpp"
#include "messages/findings/kinds.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace troupe::console {

finding stall_finding(const consensus::stalled_node& stalled) {
  const bool disk = stalled.cause == consensus::stall_cause::disk;
  return describe({.kind = disk ? finding_kind::disk_stalled : finding_kind::network_stalled, .node = stalled.node});
}

std::string leave_refusal(const cluster::state& s, const node_name& self,
                          const std::vector<consensus::stalled_node>& stalled) {
  const auto& voters = s.constitution().voters;
  if (std::ranges::count(voters, self, &voter::node) == 0) return {};
  const consensus::stalled_node* example = nullptr;
  std::size_t healthy = 0;
  for (const auto& v : voters) {
    if (v.node == self) continue;
    if (const auto found = std::ranges::find(stalled, v.node, &consensus::stalled_node::node); found != stalled.end())
      example = &*found;
    else if (cluster::acting_session(s, v.node))
      ++healthy;
  }
  // With an even number of voters, the leaving node gives up its vote first, so exactly half is enough.
  if (example == nullptr || 2 * healthy >= voters.size()) return {};
  return fmt::format("{}. Without {} the cluster has no quorum. Fix {} first, or use --force",
                     stall_finding(*example).what, self.text, example->node.text);
}

} // namespace troupe::console
