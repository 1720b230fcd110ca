#include "actors/scheduler/native/parts.hpp"

#include "actors/scheduler/native/hard_rules.hpp"
#include "actors/scheduler/native/node_facts.hpp"
#include "messages/types/assert.hpp"

#include <algorithm>
#include <map>
#include <numeric>
#include <string_view>

namespace troupe::scheduler {

namespace {

// Disjoint sets of resources and groups, under the names by which constraints know them.
class ties {
public:
  ties(const config::cluster& c, configuration_parts::orders with)
    : parent_(c.resources.size() + c.groups.size()) {
    std::iota(parent_.begin(), parent_.end(), std::size_t{0});
    for (std::size_t i = 0; i < c.resources.size(); ++i) known_.emplace(c.resources[i].name.text, i);
    for (std::size_t i = 0; i < c.groups.size(); ++i) {
      known_.emplace(c.groups[i].name.text, c.resources.size() + i);
      for (auto& m : c.groups[i].members) join(c.resources.size() + i, find(m.text));
    }
    for (auto& l : c.colocations) join(find(l.what), find(l.with));
    for (auto& o : c.orders) {
      if (with == configuration_parts::orders::separate || !binds_placement(o)) continue;
      join(find(o.first), find(o.then));
      for (auto& other : o.or_first) join(find(other), find(o.then));
    }
    if (capacity_counts(c))
      for (std::size_t i = 1; i < c.resources.size(); ++i) join(0, i);
  }

  [[nodiscard]] std::size_t find(std::string_view name) const {
    auto at = known_.find(name);
    TROUPE_ASSERT(at != known_.end(), "a configuration in the log is whole");
    return at->second;
  }
  std::size_t set_of(std::size_t i) {
    while (parent_[i] != i) i = parent_[i] = parent_[parent_[i]];
    return i;
  }

private:
  void join(std::size_t a, std::size_t b) { parent_[set_of(a)] = set_of(b); }
  std::vector<std::size_t> parent_;
  std::map<std::string_view, std::size_t> known_;
};

} // namespace

configuration_parts::configuration_parts(const config::cluster& c, orders with)
  : part_of_(c.resources.size()) {
  ties tied(c, with);
  std::map<std::size_t, std::size_t> number; // of each set
  for (std::size_t i = 0; i < c.resources.size(); ++i) {
    auto [at, fresh] = number.emplace(tied.set_of(i), members_.size());
    if (fresh) members_.emplace_back();
    part_of_[i] = at->second;
    members_[at->second].resources.push_back(i);
  }
  auto part = [&](std::string_view name) -> positions& { return members_[number.at(tied.set_of(tied.find(name)))]; };
  for (std::size_t i = 0; i < c.groups.size(); ++i) part(c.groups[i].name.text).groups.push_back(i);
  for (std::size_t i = 0; i < c.locations.size(); ++i) part(c.locations[i].what).locations.push_back(i);
  for (std::size_t i = 0; i < c.tickets.size(); ++i) part(c.tickets[i].what).tickets.push_back(i);
  for (std::size_t i = 0; i < c.colocations.size(); ++i) part(c.colocations[i].what).colocations.push_back(i);
  for (std::size_t i = 0; i < c.orders.size(); ++i)
    if (auto& first = part(c.orders[i].first); &first == &part(c.orders[i].then)) first.orders.push_back(i);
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
