#include "tools/keepalived/services.hpp"

#include <algorithm>
#include <map>
#include <numeric>
#include <tuple>

namespace troupe::keepalived {

namespace matching {

struct entry {
  const settings* node;
  const instance* is;
};

// Disjoint sets of indexes. The lowest index of a set stands for it.
class sets {
public:
  explicit sets(std::size_t size)
    : parent_(size) {
    std::iota(parent_.begin(), parent_.end(), std::size_t{0});
  }
  std::size_t root(std::size_t i) {
    while (parent_[i] != i) i = parent_[i] = parent_[parent_[i]];
    return i;
  }
  void join(std::size_t a, std::size_t b) {
    const auto first = root(a), second = root(b);
    parent_[std::max(first, second)] = std::min(first, second);
  }

private:
  std::vector<std::size_t> parent_;
};

// Unicast allows one router id to be used twice on an interface, so the id never joins two instances of one node.
void join_by_router_id(const std::vector<entry>& all, sets& same) {
  std::map<std::size_t, std::set<const settings*>> nodes_of;
  for (std::size_t i = 0; i < all.size(); ++i) nodes_of[same.root(i)].insert(all[i].node);
  std::map<std::tuple<int, std::string, bool>, std::size_t> first_with;
  for (std::size_t i = 0; i < all.size(); ++i) {
    const auto& is = *all[i].is;
    const std::tuple key{is.router_id, is.interface, is.addresses.front().value.is_v6()};
    const auto other = first_with.emplace(key, i).first->second;
    auto both = nodes_of[same.root(other)];
    const auto& own = nodes_of[same.root(i)];
    if (is.router_id == 0 || std::ranges::any_of(own, [&](const settings* n) { return both.contains(n); })) continue;
    both.insert(own.begin(), own.end());
    same.join(i, other);
    nodes_of[same.root(i)] = std::move(both);
  }
}

} // namespace matching

const sync_group* group_of(const settings& node, const instance& member) {
  const auto found =
      std::ranges::find_if(node.groups, [&](const auto& g) { return std::ranges::count(g.members, member.name) > 0; });
  return found == node.groups.end() ? nullptr : &*found;
}

std::vector<service> find_services(const std::vector<settings>& nodes) {
  std::vector<matching::entry> all;
  for (const auto& node : nodes)
    for (const auto& each : node.instances) all.push_back({&node, &each});

  matching::sets same(all.size());
  std::map<std::string, std::size_t> first_with_ip;
  for (std::size_t i = 0; i < all.size(); ++i)
    for (const auto& a : all[i].is->addresses) same.join(i, first_with_ip.emplace(a.value.ip, i).first->second);
  matching::join_by_router_id(all, same);
  std::map<const sync_group*, std::size_t> first_in_group;
  for (std::size_t i = 0; i < all.size(); ++i)
    if (const auto* group = group_of(*all[i].node, *all[i].is))
      same.join(i, first_in_group.emplace(group, i).first->second);

  std::vector<service> out;
  std::map<std::size_t, std::size_t> position;
  for (std::size_t i = 0; i < all.size(); ++i) {
    const auto at = position.emplace(same.root(i), out.size()).first->second;
    if (at == out.size()) out.emplace_back();
    auto& candidates = out[at].candidates;
    if (candidates.empty() || candidates.back().of != all[i].node) candidates.push_back({all[i].node, {}});
    candidates.back().instances.push_back(all[i].is);
  }
  return out;
}

} // namespace troupe::keepalived
