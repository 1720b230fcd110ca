#include "actors/scheduler/native/companions.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <string_view>
#include <utility>

namespace troupe::scheduler {

namespace {

// What constraints name: a resource, or a group for its members.
class subjects {
public:
  explicit subjects(const config::cluster& c)
    : c_(c)
    , group_of_(c.resources.size(), nullptr)
    , position_(c.resources.size(), 0) {
    for (std::size_t i = 0; i < c.resources.size(); ++i) resources_.emplace(c.resources[i].name.text, i);
    for (auto& g : c.groups) {
      auto& members = groups_[g.name.text];
      for (auto& m : g.members) {
        auto found = resources_.find(m.text);
        if (found == resources_.end()) continue;
        position_[found->second] = members.size();
        members.push_back(found->second);
        group_of_[found->second] = &g;
      }
    }
  }
  // In their order; empty: there is nothing of the name.
  [[nodiscard]] std::vector<std::size_t> members_of(std::string_view name) const {
    if (auto group = groups_.find(name); group != groups_.end()) return group->second;
    auto found = resources_.find(name);
    return found == resources_.end() ? std::vector<std::size_t>{} : std::vector{found->second};
  }
  [[nodiscard]] const std::map<std::string_view, std::size_t>& resources() const { return resources_; }
  [[nodiscard]] const std::string& name_of(std::size_t r) const { return c_.resources[r].name.text; }
  // What a role means by a name: of a group the members that have one.
  [[nodiscard]] std::vector<std::size_t> promotable_of(std::string_view name) const {
    auto all = members_of(name);
    std::erase_if(all, [&](std::size_t r) { return !can_be_promoted(r); });
    return all;
  }
  [[nodiscard]] bool can_be_promoted(std::size_t r) const { return c_.resources[r].promotable.has_value(); }
  [[nodiscard]] bool is_numbered(std::size_t r) const { return c_.resources[r].numbered.has_value(); }
  [[nodiscard]] const config::group* group_of(std::size_t r) const { return group_of_[r]; }
  // These two are for members of a group.
  [[nodiscard]] std::size_t position_of(std::size_t r) const { return position_[r]; }
  [[nodiscard]] const std::vector<std::size_t>& group_members(std::size_t r) const {
    return groups_.at(group_of_[r]->name.text);
  }
  [[nodiscard]] bool many(std::size_t r) const {
    auto& what = c_.resources[r];
    return what.clone || what.promotable || (group_of_[r] && group_of_[r]->clone);
  }

private:
  const config::cluster& c_;
  std::map<std::string_view, std::size_t> resources_;
  std::map<std::string_view, std::vector<std::size_t>> groups_;
  std::vector<const config::group*> group_of_;
  std::vector<std::size_t> position_; // in the group
};

} // namespace

companions::companions(const config::cluster& c)
  : links_(c.resources.size())
  , seen_(2 * c.resources.size(), 0) {
  subjects named(c);
  positions_ = named.resources();
  // A member is where the one before it is. So the first one stands for what its group must be with, the last one for
  // what must be with its group.
  for (auto& g : c.groups) {
    if (g.numbered) continue;
    auto members = named.members_of(g.name.text);
    for (std::size_t i = 1; i < members.size(); ++i) links_[members[i]].push_back({members[i - 1]});
    auto promoted = named.promotable_of(g.name.text);
    for (std::size_t i = 1; i < promoted.size(); ++i) links_[promoted[i]].push_back({promoted[i - 1], true, true});
  }
  for (auto& k : c.colocations) {
    if (!k.weight.must() || k.what_role == config::role::started || !k.by.empty()) continue;
    if (k.what_role == config::role::unpromoted) continue; // the primary need not be there
    bool if_promoted = k.what_role == config::role::promoted, promoted = k.with_role == config::role::promoted;
    auto what = if_promoted ? named.promotable_of(k.what) : named.members_of(k.what);
    auto with = named.members_of(k.with);
    if (what.empty() || with.empty() || named.is_numbered(what.front()) || named.is_numbered(with.front())) continue;
    auto primaries = promoted ? named.promotable_of(k.with) : std::vector<std::size_t>{};
    if (!primaries.empty()) links_[what.front()].push_back({primaries.back(), if_promoted, true});
    if (primaries.empty() || primaries.back() != with.back())
      links_[what.front()].push_back({with.back(), if_promoted, false});
  }
}

std::vector<companions::one> companions::of(std::size_t resource, bool promoted) {
  ++walk_;
  std::vector<one> all{{resource, promoted}};
  auto add = [&](one next) {
    auto& seen = seen_[2 * next.resource + (next.promoted ? 1 : 0)];
    if (seen != walk_ && all.size() <= max_followed) all.push_back(next);
    seen = walk_;
  };
  seen_[2 * resource + (promoted ? 1 : 0)] = walk_;
  for (std::size_t i = 0; i < all.size(); ++i)
    for (auto from = all[i]; auto& l : links_[from.resource])
      if (!l.if_promoted || from.promoted) add({l.to, l.promoted});
  all.erase(all.begin());
  return all;
}

tie companions::between(const resource_name& what, bool promoted, const resource_name& other) {
  auto at = positions_.find(what.text), sought = positions_.find(other.text);
  auto found = tie::none;
  if (at == positions_.end() || sought == positions_.end()) return found;
  for (auto& each : of(at->second, promoted))
    if (each.resource == sought->second) found = std::max(found, each.promoted ? tie::beside_promoted : tie::beside);
  return found;
}

namespace {

class follower_finder {
public:
  explicit follower_finder(const config::cluster& c)
    : named_(c)
    , with_(c)
    , beside_of_(c.resources.size(), c.resources.size())
    , before_of_(beside_of_) {
    for (auto& o : c.orders)
      if (binds(o)) before_[o.then].push_back(&o);
    for (auto& k : c.colocations)
      if (k.weight.must() && k.with_role == config::role::unpromoted)
        for (auto r : named_.members_of(k.with)) followed_unpromoted_.insert(r);
  }

  // One by which it starts after the other one is up. Whether it stops with it, too, does not matter to its clients.
  static bool binds(const config::order& o) {
    bool up = o.first_action == config::action::start || o.first_action == config::action::promote;
    return up && o.or_first.empty() && o.kind != config::order_kind::serial && o.then_action == config::action::start;
  }

  [[nodiscard]] follower look(std::size_t who) {
    follower f{.who = who};
    if (named_.many(who)) return f;
    auto beside = with_.of(who, false);
    if (std::none_of(beside.begin(), beside.end(), [&](auto& one) { return named_.many(one.resource); })) return f;
    for (auto& one : beside)
      if (!named_.many(one.resource) && one.resource != who) f.dragged.push_back(one.resource);
    std::vector<std::size_t> before{who};
    before_of_[who] = who;
    for (auto& one : beside) beside_of_[one.resource] = who;
    auto add = [&](std::size_t first, bool promoted) {
      if (beside_of_[first] != who) return;
      if (named_.many(first)) need(f, {first, promoted && !followed_unpromoted_.contains(first)});
      if (std::exchange(before_of_[first], who) != who) before.push_back(first);
    };
    std::map<const config::group*, std::size_t> members_added;
    for (std::size_t i = 0; i < before.size(); ++i) {
      auto* group = named_.group_of(before[i]);
      come_before(named_.name_of(before[i]), add);
      if (!group) continue;
      auto [added, fresh] = members_added.try_emplace(group, 0);
      if (fresh) come_before(group->name.text, add);
      auto& members = named_.group_members(before[i]);
      for (auto& m = added->second; m < named_.position_of(before[i]); ++m) add(members[m], false);
    }
    return f;
  }

private:
  template <class Add>
  void come_before(const std::string& name, Add add) {
    auto orders = before_.find(name);
    if (orders == before_.end()) return;
    for (auto* o : orders->second)
      for (auto first : named_.members_of(o->first))
        add(first, o->first_action == config::action::promote && named_.can_be_promoted(first));
  }

  static void need(follower& f, companions::one what) {
    for (auto& known : f.needs)
      if (known.resource == what.resource) return void(known.promoted = known.promoted || what.promoted);
    f.needs.push_back(what);
  }

  subjects named_;
  companions with_;
  std::set<std::size_t> followed_unpromoted_;      // the node of its primary may be the wrong one for a follower
  std::vector<std::size_t> beside_of_, before_of_; // by resource: the last `who` for which it was in that list
  std::map<std::string_view, std::vector<const config::order*>> before_; // by who comes after
};

// Most configurations have nothing of the kind, and place() asks each time.
bool any_may_follow(const config::cluster& c) {
  std::vector<std::string_view> clones;
  for (auto& r : c.resources)
    if (r.clone || r.promotable) clones.push_back(r.name.text);
  for (auto& g : c.groups) {
    if (!g.clone) continue;
    clones.push_back(g.name.text);
    for (auto& m : g.members) clones.push_back(m.text);
  }
  std::sort(clones.begin(), clones.end());
  auto is_clone = [&](const std::string& name) {
    return std::binary_search(clones.begin(), clones.end(), std::string_view{name});
  };
  return std::any_of(c.orders.begin(), c.orders.end(),
                     [&](auto& o) { return follower_finder::binds(o) && is_clone(o.first); }) &&
         std::any_of(c.colocations.begin(), c.colocations.end(),
                     [&](auto& k) { return k.weight.must() && is_clone(k.with); });
}

} // namespace

std::vector<follower> followers_of_clones(const config::cluster& c) {
  std::vector<follower> all;
  if (!any_may_follow(c)) return all;
  follower_finder find(c);
  for (std::size_t r = 0; r < c.resources.size(); ++r)
    if (auto f = find.look(r); !f.needs.empty()) all.push_back(std::move(f));
  return all;
}

} // namespace troupe::scheduler
