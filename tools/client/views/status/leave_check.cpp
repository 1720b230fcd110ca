#include "tools/client/views/status/leave_check.hpp"

#include "tools/client/views/forecast/danger_text.hpp"
#include "tools/client/views/status/status_findings.hpp"
#include "tools/client/views/status/survival.hpp"

#include <algorithm>

namespace troupe::cli {

// Empty: quorum does not depend on this voter, or there is none anyway. `here`: the nodes that answer.
static std::string cost_of_going(const std::vector<node_name>& voters, const std::vector<node_name>& here,
                                 const node_name& going) {
  auto is_here = [&](const node_name& v) { return std::find(here.begin(), here.end(), v) != here.end(); };
  if (std::find(voters.begin(), voters.end(), going) == voters.end()) return {};
  auto before = static_cast<std::size_t>(
      std::count_if(voters.begin(), voters.end(), [&](auto& v) { return v == going || is_here(v); }));
  auto needed = voters.size() / 2 + 1;
  if (before != needed) return {};
  return "without " + going.text + " only " + std::to_string(before - 1) + " of " + std::to_string(voters.size()) +
         " votes remain, so the cluster loses quorum and cannot start, move or recover resources";
}

// A voter that is being fenced may still answer, but its vote is about to go. Empty: the others have quorum.
static node_name needed_fence_target(const console::node_status& status, const std::vector<node_name>& voters) {
  auto staying = heard_by(status);
  std::erase_if(staying, [&](const auto& n) { return n == status.node || std::ranges::count(voters, n) == 0; });
  for (const auto& attempt : status.cluster->attempts)
    if (!attempt.failed && std::erase(staying, attempt.target) > 0 && 2 * staying.size() <= voters.size())
      return attempt.target;
  return {};
}

std::string why_not_leave(const console::node_status& status) {
  constexpr duration election_time = std::chrono::seconds{1}; // after this, a cluster with quorum has a new leader
  if (!status.cluster) return why_no_cluster(status);
  std::vector<node_name> voters;
  voters.reserve(status.cluster->voters.size());
  for (const auto& v : status.cluster->voters) voters.push_back(v.node);
  if (voters.size() % 2 == 0) std::erase(voters, status.node); // the node gives up its vote before it leaves
  if (auto cost = cost_of_going(voters, heard_by(status), status.node); !cost.empty())
    return "refused: " + cost +
           ". Run `troupe shutdown --all` to stop the whole cluster, or add --force to stop this node anyway.";
  if (auto target = needed_fence_target(status, voters); !target.empty())
    return "refused: " + target.text +
           " is being fenced, and the remaining nodes would have no quorum. Wait until it has rejoined, or add --force "
           "to stop this node anyway.";
  if (auto cost = cost_across_cut(*status.cluster, status.node); !cost.empty())
    return "refused: " + cost + ". Fix the link first, or add --force to stop this node anyway.";
  if (status.unled && *status.unled > election_time)
    return "refused: no quorum, so resources cannot be moved and the other nodes would treat this node as "
           "failed. Add --force to stop it anyway.";
  return {};
}

} // namespace troupe::cli
