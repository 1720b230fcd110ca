#include "conf/conflicts/overlap.hpp"

#include "messages/config/node_kinds.hpp"

#include <algorithm>

namespace troupe::conf::claims {

overlap::overlap(const config::cluster& c)
  : cluster_(c) {
  for (const auto& g : c.groups)
    for (const auto& member : g.members)
      if (!g.numbered) group_of_.emplace(member.text, g.name.text);
  for (const auto& l : c.locations) {
    auto group = group_of_.find(l.what);
    if (!l.promoted) locations_of_[group == group_of_.end() ? l.what : group->second].push_back(&l);
  }
}

bool overlap::in_one_group(const std::string& a, const std::string& b) const {
  return group_of_.contains(a) && group_of_.contains(b) && group_of_.at(a) == group_of_.at(b);
}

bool overlap::may_share_a_node(const std::string& a, const std::string& b) {
  return (nodes_for(a) & nodes_for(b)).any();
}

const overlap::node_set& overlap::nodes_for(const std::string& resource) {
  auto [at, fresh] = nodes_.try_emplace(resource);
  if (!fresh) return at->second;
  const auto& subject = group_of_.contains(resource) ? group_of_.at(resource) : resource;
  const auto& locations = locations_of_[subject];
  for (std::size_t i = 0; i < std::min(cluster_.nodes.size(), config::max_nodes); ++i) {
    const auto& n = cluster_.nodes[i];
    auto bans = [&](const config::location* l) {
      return (l->what == resource || l->what == subject) && l->score_of.empty() && l->weight.must_not() &&
             config::applies_as_configured(*l, n);
    };
    auto assigns = [&](const config::location* l) { return config::assigns(*l, n); };
    at->second[i] =
        !n.witness && std::ranges::none_of(locations, bans) && (!n.opt_in || std::ranges::any_of(locations, assigns));
  }
  return at->second;
}

} // namespace troupe::conf::claims
