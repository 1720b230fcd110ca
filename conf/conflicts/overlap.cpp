#include "conf/conflicts/overlap.hpp"

#include "messages/config/node_kinds.hpp"

#include <algorithm>

namespace troupe::conf::claims {

overlap::overlap(const config::cluster& c)
  : model_(c) {
  for (const auto& l : c.locations)
    if (!l.promoted) locations_of_[&unit_of(l.what)].push_back(&l);
}

const config::subject& overlap::unit_of(const std::string& resource) const {
  const auto& named = model_.named(resource);
  return named.parent != nullptr && !named.parent->numbered ? *named.parent : named;
}

bool overlap::is_clone(const std::string& resource) const {
  const auto& unit = unit_of(resource);
  return unit.clone != nullptr || unit.numbered || (unit.parent != nullptr && unit.parent->numbered);
}

bool overlap::are_colocated(const std::string& a, const std::string& b) const {
  const auto binds = [this](const config::colocation& k) {
    return k.weight.must() && k.by.empty() && !is_clone(k.what) && !is_clone(k.with);
  };
  config::dependency_walk from_a(config::dependency_walk::to_dependencies, {.colocation = binds, .whole_groups = true});
  auto from_b = from_a;
  from_a.add(unit_of(a));
  return std::ranges::any_of(from_b.add(unit_of(b)), [&](const auto* anchor) { return from_a.has(*anchor); });
}

bool overlap::are_pinned_apart(const std::string& a, const std::string& b) {
  return nodes_for(a).count() == 1 && nodes_for(b).count() == 1 && !may_share_a_node(a, b);
}

bool overlap::in_one_group(const std::string& a, const std::string& b) const {
  return &unit_of(a) != &model_.named(a) && &unit_of(a) == &unit_of(b);
}

bool overlap::may_share_a_node(const std::string& a, const std::string& b) {
  return (nodes_for(a) & nodes_for(b)).any();
}

const overlap::node_set& overlap::nodes_for(const std::string& resource) {
  auto [at, fresh] = nodes_.try_emplace(resource);
  if (!fresh) return at->second;
  const auto& subject = unit_of(resource);
  const auto& locations = locations_of_[&subject];
  for (std::size_t i = 0; i < std::min(model_.config().nodes.size(), config::max_nodes); ++i) {
    const auto& n = model_.config().nodes[i];
    auto bans = [&](const config::location* l) {
      return (l->what == resource || l->what == subject.name) && l->score_of.empty() && l->weight.must_not() &&
             config::applies_as_configured(*l, n);
    };
    auto assigns = [&](const config::location* l) { return config::assigns(*l, n); };
    at->second[i] =
        !n.witness && std::ranges::none_of(locations, bans) && (!n.opt_in || std::ranges::any_of(locations, assigns));
  }
  return at->second;
}

} // namespace troupe::conf::claims
