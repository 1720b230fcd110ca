#include "actors/consensus/electorate.hpp"

#include <algorithm>

namespace troupe::consensus {

const voter* electorate::find(const node_name& node, journal_id journal) const {
  for (const auto& v : voters())
    if ((v.journal == journal || planted_.has(plant::let_refetched_voter_vote)) && v.node == node) return &v;
  return nullptr;
}

const voter* electorate::proposer(ballot b) const {
  auto it = std::ranges::find(voters(), b.proposer, &voter::journal);
  return it == voters().end() ? nullptr : &*it;
}

bool electorate::quorum(const voter_set& agreed, const std::vector<journal_id>& half) const {
  if (!half.empty() && std::ranges::all_of(half, [&](journal_id v) { return agreed.has(v); })) return true;
  if (planted_.has(plant::count_minority)) return agreed.size() > 0 && 2 * agreed.size() + 1 >= voters().size();
  return is_quorum(log_.voters(), agreed);
}

} // namespace troupe::consensus
