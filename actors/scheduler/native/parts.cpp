#include "actors/scheduler/native/parts.hpp"

#include "actors/scheduler/native/hard_rules.hpp"
#include "actors/scheduler/native/node_facts.hpp"
#include "messages/config/model.hpp"

#include <algorithm>
#include <numeric>

namespace troupe::scheduler {

configuration_parts::configuration_parts(const config::model& m, orders with)
  : part_of_(m.resources().size()) {
  auto& c = m.config();
  std::vector<std::size_t> parent(part_of_.size()); // disjoint sets of resources
  std::iota(parent.begin(), parent.end(), std::size_t{0});
  auto set_of = [&](const config::subject& s) {
    auto i = s.members.at(0)->position;
    while (parent[i] != i) i = parent[i] = parent[parent[i]];
    return i;
  };
  auto join = [&](const config::subject& a, const config::subject& b) { parent[set_of(a)] = set_of(b); };
  bool all_in_one = capacity_counts(c);
  for (auto& r : m.resources()) join(r, all_in_one ? m.resources().front() : r.parent ? *r.parent : r);
  for (auto& k : m.colocations()) join(k.what, k.with);
  for (auto& o : m.orders())
    if (with == orders::connect && binds_placement(o.rule))
      for (auto* first : o.firsts) join(*first, o.then);

  std::map<std::size_t, std::size_t> number; // of each set
  for (auto& r : m.resources()) {
    auto [at, fresh] = number.emplace(set_of(r), members_.size());
    if (fresh) members_.emplace_back();
    part_of_[r.position] = at->second;
    members_[at->second].resources.push_back(r.position);
  }
  auto part = [&](const config::subject& s) -> positions& { return members_[part_of_[s.members.at(0)->position]]; };
  for (auto& g : m.groups()) part(g).groups.push_back(g.position);
  for (std::size_t i = 0; i < c.locations.size(); ++i) part(m.named(c.locations[i].what)).locations.push_back(i);
  for (std::size_t i = 0; i < c.tickets.size(); ++i) part(m.named(c.tickets[i].what)).tickets.push_back(i);
  for (std::size_t i = 0; i < m.colocations().size(); ++i) part(m.colocations()[i].what).colocations.push_back(i);
  for (std::size_t i = 0; i < m.orders().size(); ++i)
    if (auto& first = part(m.orders()[i].first()); &first == &part(m.orders()[i].then)) first.orders.push_back(i);
}

config::cluster configuration_parts::only(const config::cluster& whole, const std::vector<std::size_t>& parts) const {
  config::cluster c;
  c.name = whole.name;
  c.fencing = whole.fencing;
  c.stickiness = whole.stickiness;
  for (auto& n : whole.nodes)
    c.nodes.push_back({.name = n.name,
                       .key = {},
                       .addresses = {},
                       .voter = {},
                       .attributes = n.attributes,
                       .witness = n.witness,
                       .light = n.light,
                       .runs_in = n.runs_in,
                       .opt_in = n.opt_in,
                       .site = n.site,
                       .restricted = n.restricted});
  auto pick = [&](auto& to, auto& from, std::vector<std::size_t> positions::*which) {
    std::vector<std::size_t> all;
    for (auto p : parts) all.insert(all.end(), (members_[p].*which).begin(), (members_[p].*which).end());
    std::sort(all.begin(), all.end()); // the configuration's order means something
    for (auto i : all) to.push_back(from[i]);
  };
  pick(c.resources, whole.resources, &positions::resources);
  pick(c.groups, whole.groups, &positions::groups);
  pick(c.locations, whole.locations, &positions::locations);
  pick(c.tickets, whole.tickets, &positions::tickets);
  pick(c.colocations, whole.colocations, &positions::colocations);
  pick(c.orders, whole.orders, &positions::orders);
  return c;
}

} // namespace troupe::scheduler
