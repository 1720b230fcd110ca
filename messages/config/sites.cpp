#include "messages/config/sites.hpp"

#include "messages/config/node_kinds.hpp"

#include <algorithm>
#include <tuple>

namespace troupe::config {

std::set<std::string> sites_of(const cluster& c) {
  std::set<std::string> sites;
  for (const auto& n : c.nodes)
    if (!n.site.empty()) sites.insert(n.site);
  return sites;
}

bool has_several_sites(const cluster& c) {
  std::string_view first;
  for (const auto& n : c.nodes) {
    if (n.light || n.site.empty()) continue;
    if (!first.empty() && n.site != first) return true;
    first = n.site;
  }
  return false;
}

std::vector<node_name> nodes_in(const cluster& c, std::string_view site) {
  std::vector<node_name> names;
  for (const auto& n : c.nodes)
    if (!site.empty() && n.site == site) names.push_back(n.name);
  return names;
}

std::string_view site_of(const cluster& c, const node_name& name) {
  const auto* n = find_node(c, name);
  return n == nullptr ? std::string_view{} : std::string_view{n->site};
}

std::string_view site_of(const cluster& c, const fence_device& device, const node_name& target) {
  return device.site.empty() ? site_of(c, target) : std::string_view{device.site};
}

bool names_site(const cluster& c, const std::string& name) {
  return !nodes_in(c, name).empty() && find_node(c, node_name{name}) == nullptr;
}

failure_domain domain_of(const cluster& c, const node_name& name) {
  auto site = site_of(c, name);
  return {std::string(site), site.empty() ? name : node_name{}};
}

std::map<failure_domain, std::size_t> votes_by_domain(const cluster& c, const std::vector<node_name>& voters) {
  std::map<failure_domain, std::size_t> votes;
  for (const auto& name : voters) ++votes[domain_of(c, name)];
  return votes;
}

// The first node of each domain, then the second of each, and so on. One witness comes first. Further witnesses come
// last in their round, so that they never displace all nodes that can run resources. Within a site, restricted nodes
// come last, because they cannot lead.
static std::vector<node_name> in_voting_order(const cluster& c) {
  std::vector<const node*> willing;
  for (const auto& n : c.nodes)
    if (!n.light && n.voter != false) willing.push_back(&n);
  std::ranges::sort(willing, {}, [](const node* n) { return std::tuple{!n->witness, n->restricted, n->name}; });
  std::map<std::string_view, std::size_t> taken;
  std::vector<std::tuple<std::size_t, int, node_name>> ranked;
  for (const auto* n : willing) {
    auto round = n->site.empty() ? 0 : taken[n->site]++;
    int place = 1;
    if (n->witness) place = ranked.empty() ? 0 : 2;
    ranked.emplace_back(round, place, n->name);
  }
  std::ranges::sort(ranked);
  std::vector<node_name> names;
  for (const auto& each : ranked)
    if (names.size() < max_voters) names.push_back(std::get<node_name>(each));
  return names;
}

std::vector<node_name> voters_across_sites(const cluster& c) {
  const auto order = in_voting_order(c);
  auto first = [&](std::size_t count) {
    auto names = order;
    names.resize(count);
    std::ranges::sort(names);
    return names;
  };
  if (order.size() < 3) { // a witness must not be the only voter
    auto runs = std::ranges::find_if(order, [&](const node_name& n) { return !is_witness(c, n); });
    return runs == order.end() ? std::vector<node_name>{} : std::vector{*runs};
  }
  auto none_has_majority = [&](std::size_t count) {
    return std::ranges::all_of(votes_by_domain(c, first(count)), [&](const auto& v) { return 2 * v.second <= count; });
  };
  const auto most_odd = order.size() - 1 + order.size() % 2;
  for (auto count = most_odd; count >= 3; count -= 2)
    if (none_has_majority(count)) return first(count);
  // Half of the voters continues only after fencing the other half, and a witness is never fenced.
  if (c.fencing != fencing_policy::off && !is_witness(c, order.front()))
    for (auto count = order.size() - order.size() % 2; count >= 4; count -= 2)
      if (none_has_majority(count)) return first(count);
  return first(most_odd);
}

const std::string* configured_attribute(const node& n, const std::string& name) {
  if (name == site_attribute && !n.site.empty()) return &n.site;
  auto found = n.attributes.find(name);
  return found == n.attributes.end() ? nullptr : &found->second;
}

} // namespace troupe::config
