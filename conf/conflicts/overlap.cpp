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
  for (const auto& g : c.groups)
    if (g.clone) clones_.insert(g.name.text);
  for (const auto& r : c.resources)
    if (r.clone || r.promotable || r.numbered) clones_.insert({r.name.text, config::written_name(r)});
  for (const auto& l : c.colocations)
    if (l.weight == score::infinity() && l.by.empty() && !is_clone(l.what) && !is_clone(l.with))
      needs_.emplace(unit_of(l.what), unit_of(l.with));
}

const std::string& overlap::unit_of(const std::string& resource) const {
  const auto group = group_of_.find(resource);
  return group == group_of_.end() ? resource : group->second;
}

std::set<std::string> overlap::anchors_of(const std::string& resource) const {
  std::set<std::string> found;
  for (std::vector open{unit_of(resource)}; !open.empty();) {
    const auto [unit, is_new] = found.insert(open.back());
    open.pop_back();
    if (!is_new) continue;
    for (auto at = needs_.lower_bound(*unit); at != needs_.end() && at->first == *unit; ++at)
      open.push_back(at->second);
  }
  return found;
}

bool overlap::are_colocated(const std::string& a, const std::string& b) const {
  const auto anchors = anchors_of(a);
  return std::ranges::any_of(anchors_of(b), [&](const std::string& unit) { return anchors.contains(unit); });
}

bool overlap::are_pinned_apart(const std::string& a, const std::string& b) {
  return nodes_for(a).count() == 1 && nodes_for(b).count() == 1 && !may_share_a_node(a, b);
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
  const auto& subject = unit_of(resource);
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
