#include "actors/cluster/replication/positions.hpp"

#include "actors/cluster/holdings.hpp"

#include <algorithm>
#include <limits>

namespace troupe::cluster {

namespace position_detail {

using replication::sync_set;

// These only rank the instances. A switchover accepts a target within a tenth of the primary's score.
constexpr score primary_score{1000};
constexpr score complete_score{950};
constexpr score current_score{900};
constexpr score lagging_score{800};

template <class Item>
const Item* find_of(const std::vector<Item>& items, const node_name& node) {
  const auto found = std::ranges::find(items, node, &Item::node);
  return found == items.end() ? nullptr : &*found;
}

std::optional<std::uint64_t> answer_of(const sync_set& set, const node_name& node) {
  const auto* result = position_of(set, node);
  return result != nullptr && result->is_answer() ? result->value : std::nullopt;
}

std::uint32_t max_instances(const state& s, const sync_set& set) {
  const auto* configured = standing_of(s, set.resource);
  return configured != nullptr ? configured->may.max : config::max_instances;
}

bool has_no_lag(const sync_set& set, const node_name& node) {
  const auto* lag = lag_of(set, node);
  return lag != nullptr && lag->behind == 0;
}

// A replica that runs takes over sooner than a crashed primary recovers.
bool yields_to_replica(const state& s, const sync_set& set) {
  if (holder_on(s, set.resource, set.last_primary) != nullptr) return false;
  return std::ranges::any_of(
      set.members, [&](const auto& node) { return has_healthy_instance(s, set, node) && is_candidate(s, set, node); });
}

} // namespace position_detail

const replication::sync_set* sync_set_of(const state& s, const resource_name& resource) {
  const auto* found = s.find(sync_set_key{resource});
  return found != nullptr ? &found->value : nullptr;
}

const replication::position* position_of(const replication::sync_set& set, const node_name& node) {
  return position_detail::find_of(set.positions, node);
}

const replication::lag* lag_of(const replication::sync_set& set, const node_name& node) {
  return position_detail::find_of(set.lags, node);
}

const replication::copy_state* copy_state_of(const replication::sync_set& set, const node_name& node) {
  return position_detail::find_of(set.copies, node);
}

bool is_member(const replication::sync_set& set, const node_name& node) {
  return std::ranges::binary_search(set.members, node);
}

// A confirmed commit is on two members. If at most one member may have more than the node, the node has that commit.
// Only the last primary may be passed over although it is known to be ahead: what it alone has was never confirmed.
bool is_complete(const replication::sync_set& set, const node_name& node, std::uint32_t max_instances) {
  if (node == set.last_primary) return true;
  const auto own = position_detail::answer_of(set, node);
  if (!own || !is_member(set, node)) return false;
  std::size_t covered = 0; // members that have no more than the node
  for (const auto& each : set.members) {
    const auto answer = position_detail::answer_of(set, each);
    if (answer > own && each != set.last_primary) return false;
    if (answer && answer <= own) ++covered;
  }
  if (is_new(set)) return covered >= std::min<std::size_t>(set.members.size(), max_instances);
  return set.members.size() > 1 && covered + 1 >= set.members.size();
}

bool is_complete(const state& s, const replication::sync_set& set, const node_name& node) {
  return is_complete(set, node, position_detail::max_instances(s, set));
}

bool has_healthy_instance(const state& s, const replication::sync_set& set, const node_name& node) {
  const auto* h = holder_on(s, set.resource, node);
  const auto* up = h != nullptr ? std::get_if<running>(&h->now) : nullptr;
  return up != nullptr && up->healthy && acting_session(s, node);
}

bool is_asked(const state& s, const replication::sync_set& set, const node_name& node) {
  return set.question != log_index{} && standing_of(s, set.resource) != nullptr && has_healthy_instance(s, set, node) &&
         !holder_on(s, set.resource, node)->open && !left_alone(s, set.resource, node, group_of(s, set.resource));
}

bool is_awaited(const state& s, const replication::sync_set& set, const node_name& node) {
  return is_member(set, node) && position_of(set, node) == nullptr && is_asked(s, set, node);
}

bool is_candidate(const state& s, const replication::sync_set& set, const node_name& node) {
  auto best_case = set;
  for (const auto& each : set.members)
    if (is_awaited(s, set, each))
      best_case.positions.push_back({each, each == node ? std::numeric_limits<std::uint64_t>::max() : 0});
  return is_complete(s, best_case, node);
}

// A candidate keeps a score while results are awaited. Otherwise each switchover would return to the old primary, which
// needs no result.
std::optional<score> score_by_position(const state& s, const replication::sync_set& set, const node_name& node) {
  using namespace position_detail;
  if (set.question == log_index{}) {
    const auto* h = holder_on(s, set.resource, node);
    const bool is_adopted = set.last_primary.empty() && h != nullptr && h->role == config::role::promoted;
    if (node == set.last_primary || is_adopted) return primary_score;
    return is_member(set, node) && has_no_lag(set, node) ? std::optional(current_score) : std::nullopt;
  }
  if (node == set.last_primary) return yields_to_replica(s, set) ? std::nullopt : std::optional(primary_score);
  if (is_complete(s, set, node)) return complete_score;
  if (!is_candidate(s, set, node)) return std::nullopt;
  return has_no_lag(set, node) ? current_score : lagging_score;
}

std::string position_obstacle(const replication::sync_set& set, const node_name& node) {
  if (node == set.last_primary) return "a running replica takes over sooner";
  if (set.question != log_index{}) return "it is not shown to have all confirmed commits";
  const auto* lag = lag_of(set, node);
  if (lag == nullptr) return "it does not replicate";
  if (lag->behind > 0) return "its lag is " + std::to_string(lag->behind) + " " + lag->unit;
  return "it is not in the synchronous set";
}

} // namespace troupe::cluster
