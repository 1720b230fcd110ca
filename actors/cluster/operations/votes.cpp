#include "actors/cluster/operations/votes.hpp"

#include "actors/cluster/fencing/fence_conflicts.hpp"
#include "actors/cluster/holdings.hpp"
#include "messages/causes/kinds.hpp"

#include <algorithm>

namespace troupe::cluster {

namespace vote_detail {

using operations::cause;

// A rolling update that its client runs through the directive `rolling`, without an operation.
bool is_updated_by_client(const state& s, const node_name& node) {
  const auto* update = s.find(directive_key{command::directive_kind::rolling});
  if (update == nullptr || !update->value.rolling) return false;
  const auto& p = *update->value.rolling;
  return !p.runner.empty() && p.remaining.at(0) == node && p.step != command::rolling_step::check;
}

bool is_told_to_shut_down(const state& s, const node_name& node) {
  return std::ranges::any_of(open_operations(s), [&](const auto* r) {
    return r->shutdown == operations::shut_down{node, member_of(s, node)->session};
  });
}

// Why the vote of this node cannot be counted on.
std::optional<cause> fault_of_voter(const state& s, const node_name& node, const node_faults& faults,
                                    log_index asking) {
  if (!acting_session(s, node)) return cause{name_of(cause_kind::voter_offline)};
  if (is_being_fenced(s, node) || fencing_ordered(s, node) != nullptr)
    return cause{name_of(cause_kind::voter_being_fenced)};
  if (faults.stalled.contains(node)) return cause{name_of(cause_kind::voter_stalled)};
  if (const auto* other = reserver_of(s, node, asking))
    return cause{.kind = name_of(cause_kind::voter_reserved), .operation = other->id};
  if (leaves_alone(s, node) || is_told_to_shut_down(s, node) || is_updated_by_client(s, node))
    return cause{name_of(cause_kind::voter_leaving)};
  if (faults.silent.contains(node)) return cause{name_of(cause_kind::voter_silent)};
  if (faults.catching_up.contains(node)) return cause{name_of(cause_kind::voter_catching_up)};
  return std::nullopt;
}

// Unset: one of the voters reaches `needed` of them directly, including itself.
std::optional<cause> broken_link(const std::vector<node_name>& voters, const node_faults& faults, std::size_t needed) {
  cause found{name_of(cause_kind::needed_as_relay)};
  for (const auto& leader : voters) {
    std::size_t reached = 0;
    for (const auto& other : voters) {
      if (!faults.is_cut(leader, other))
        ++reached;
      else if (found.nodes.empty())
        found.nodes = {leader, other};
    }
    if (reached >= needed) return std::nullopt;
  }
  return found;
}

// A node that reaches none of these voters would be lost, and fenced.
std::optional<cause> stranded_node(const state& s, const std::vector<node_name>& voters, const node_name& going,
                                   const node_faults& faults) {
  for (const auto& [a, b] : faults.cut_links)
    for (const auto& node : {a, b}) {
      const auto is_cut = [&](const node_name& voter) { return faults.is_cut(node, voter); };
      if (node != going && acting_session(s, node) && std::ranges::all_of(voters, is_cut))
        return cause{.kind = name_of(cause_kind::needed_as_relay), .nodes = {voters.front(), node}};
    }
  return std::nullopt;
}

} // namespace vote_detail

bool can_be_relied_on(const state& s, const node_name& node, log_index asking) {
  return !vote_detail::fault_of_voter(s, node, {}, asking);
}

vote_check can_spare(const state& s, const node_name& going, const node_faults& faults, log_index asking) {
  using namespace vote_detail;
  const auto& voters = s.constitution().voters;
  if (std::ranges::count(voters, going, &voter::node) == 0) return {};
  // Of an even number of voters, one that shuts down gives up its vote first.
  const auto total = voters.size() - (voters.size() % 2 == 0 ? 1 : 0);
  const auto needed = total / 2 + 1;

  std::vector<node_name> staying;
  std::optional<cause> obstacle;
  for (const auto& v : voters) {
    if (v.node == going) continue;
    const auto fault = fault_of_voter(s, v.node, faults, asking);
    if (!fault) staying.push_back(v.node);
    // An offline voter is in plain view, so any other fault is the more useful one to name.
    if (fault && (!obstacle || (obstacle->kind == cause_kind::voter_offline && fault->kind != obstacle->kind)))
      obstacle = fault;
    if (fault && fault->kind == obstacle->kind) obstacle->nodes.push_back(v.node);
  }
  if (staying.size() >= needed)
    obstacle = broken_link(staying, faults, needed).or_else([&] { return stranded_node(s, staying, going, faults); });
  else if (!obstacle)
    obstacle = cause{name_of(cause_kind::only_voter)};
  if (!obstacle) return {std::nullopt, std::move(staying)};
  obstacle->node = going;
  obstacle->count = static_cast<std::uint32_t>(staying.size());
  obstacle->total = static_cast<std::uint32_t>(total);
  return {std::move(obstacle)};
}

} // namespace troupe::cluster
