#include "actors/supervisor/node_loss/fence_queue.hpp"

#include "actors/cluster/holdings.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace troupe::supervisor {

std::string obstacle_text(const cluster::fence_obstacle& obstacle, const node_name& target) {
  using cause = cluster::fence_obstacle::kind;
  const auto& other = obstacle.node.text;
  auto postponed = fmt::format("fencing of {} is postponed: ", target.text);
  switch (obstacle.why) {
  case cause::executor_is_target: return postponed + fmt::format("{} is being fenced, and cannot fence", other);
  case cause::target_is_executor: return postponed + fmt::format("{} is fencing {}", target.text, other);
  case cause::other_fencing: return postponed + fmt::format("{} is being fenced, and quorum needs one of them", other);
  case cause::late_off: return postponed + fmt::format("an earlier fence action may still power off {}", other);
  case cause::powering_on: return postponed + fmt::format("{} has just fenced {}", target.text, other);
  case cause::voter_rebooting: return postponed + fmt::format("waiting up to boot-grace for {} to rejoin", other);
  }
  return postponed;
}

std::string quorum_loss_text(const node_name& target) {
  return fmt::format("{0} is not fenced after a failed stop: it would stay off, and the cluster would lose quorum. "
                     "Start the offline nodes, or fix the cause and run `troupe cleanup --node {0}`",
                     target.text);
}

std::optional<node_name> missing_vote(const cluster::state& s, const command::fence_attempt& wanted,
                                      const std::vector<node_name>& silent) {
  if (!cluster::costs_a_vote(s, wanted)) return std::nullopt;
  auto voting = cluster::other_online_voters(s, wanted.target);
  std::erase_if(voting, [&](const node_name& node) { return std::ranges::count(silent, node) > 0; });
  if (2 * voting.size() > s.constitution().voters.size()) return std::nullopt;
  for (const auto& node : config::electors(s.config().value))
    if (node != wanted.target && cluster::acting_session(s, node) && std::ranges::count(voting, node) == 0) return node;
  return std::nullopt;
}

} // namespace troupe::supervisor
