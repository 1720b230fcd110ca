#include "actors/console/inquiry/departures.hpp"

#include "actors/cluster/holdings.hpp"
#include "messages/console/console.hpp"
#include "messages/level.hpp"

#include <map>
#include <vector>

namespace troupe::console {

// In the order of the log. The mark of an earlier session says nothing.
static std::map<log_index, node_name> marked(const cluster::state& s) {
  std::map<log_index, node_name> out;
  for (const auto& [key, m] : s.all<cluster::member_key>()) {
    auto mark = leaving_mark(key.node, m.value.session);
    const auto* found = s.find(cluster::attribute_key{mark.node, mark.lasts, mark.name});
    if (found != nullptr && found->value.value == mark.value) out.emplace(found->version, key.node);
  }
  return out;
}

std::string cost_behind_others(const cluster::state& s, const node_name& self) {
  std::vector<node_name> voters, here;
  for (const auto& v : s.constitution().voters) voters.push_back(v.node);
  for (const auto& [key, m] : s.all<cluster::member_key>())
    if (cluster::acting_session(s, key.node)) here.push_back(key.node);
  auto takes_its_vote_along = [&](const node_name& node) {
    if (s.has(feature::even_split) && voters.size() % 2 == 0) std::erase(voters, node);
  };
  std::string before;
  // Who is gone already has taken its mark along, and may have been here when our caller looked.
  for (const auto& [key, m] : s.all<cluster::member_key>())
    if (std::holds_alternative<cluster::left>(m.value.here)) before += (before.empty() ? "" : ", ") + key.node.text;
  for (const auto& [at, node] : marked(s)) {
    if (node == self) break;
    before += (before.empty() ? "" : ", ") + node.text;
    takes_its_vote_along(node);
    std::erase(here, node);
  }
  takes_its_vote_along(self);
  auto cost = before.empty() ? "" : cost_of_going(voters, here, self);
  return cost.empty() ? cost
                      : before + " left or began to leave first; " + cost + ". Add --force to stop this node anyway.";
}

} // namespace troupe::console
