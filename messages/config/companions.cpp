#include "messages/config/companions.hpp"

#include "messages/actions.hpp"

#include <algorithm>
#include <utility>

namespace troupe::config {

// A member runs with the one before it. So the first member stands for a group in `what`, and the last one in `with`.
companions::companions(const model& m)
  : links_(m.resources().size())
  , seen_(2 * m.resources().size(), 0) {
  for (const auto& g : m.groups())
    for (const bool promoted : {false, true}) {
      const auto members = g.members_in(promoted);
      for (std::size_t i = 1; i < members.size() && !g.numbered; ++i)
        links_[members[i]->position].push_back({{members[i - 1]->position, promoted}, promoted});
    }
  for (const auto& [k, what, with] : m.colocations()) {
    if (!k.weight.must() || !k.by.empty() || k.what_role == role::started || k.what_role == role::unpromoted) continue;
    const bool if_promoted = k.what_role == role::promoted;
    const auto dependents = what.members_in(if_promoted);
    if (dependents.empty() || with.members.empty()) continue;
    if (dependents.front()->as_resource->numbered || with.members.front()->as_resource->numbered) continue;
    const auto primaries = with.members_in(true);
    const auto* primary = k.with_role == role::promoted && !primaries.empty() ? primaries.back() : nullptr;
    auto& links = links_[dependents.front()->position];
    if (primary != nullptr) links.push_back({{primary->position, true}, if_promoted});
    if (primary != with.members.back()) links.push_back({{with.members.back()->position, false}, if_promoted});
  }
}

std::vector<companion> companions::of(const subject& r, bool promoted) {
  ++walk_;
  std::vector<companion> all;
  const auto add = [&](companion next) {
    const bool is_new = std::exchange(seen_[2 * next.resource + (next.promoted ? 1 : 0)], walk_) != walk_;
    if (is_new && all.size() <= max_followed) all.push_back(next);
  };
  add({r.position, promoted});
  for (std::size_t i = 0; i < all.size(); ++i)
    for (const auto from = all[i]; const auto& l : links_[from.resource])
      if (!l.if_promoted || from.promoted) add(l.to);
  all.erase(all.begin());
  return all;
}

companionship companions::between(const subject& r, bool promoted, const subject& other) {
  auto found = companionship::none;
  for (const auto& each : of(r, promoted))
    if (each.resource == other.position)
      found = std::max(found, each.promoted ? companionship::beside_promoted : companionship::beside);
  return found;
}

namespace follower_detail {

// `symmetrical` does not matter to the clients of a follower.
bool binds(const resolved_order& o) {
  return brings_up(o.rule.first_action) && o.rule.then_action == action::start && !o.has_alternatives() &&
         o.rule.kind != order_kind::serial;
}

// A resource runs with its replicas, so the node of the primary may be the wrong one for a follower.
bool has_replica_companion(const subject& r) {
  const auto is_named_so = [](const subject* s) {
    return s != nullptr && std::ranges::any_of(s->as_with, [](const resolved_colocation* k) {
             return k->rule.weight.must() && k->rule.with_role == role::unpromoted;
           });
  };
  return is_named_so(&r) || is_named_so(r.parent);
}

// Follows the orders backwards from `who`, as long as they stay on its node.
std::vector<companion> needed_instances(const subject& who, const std::set<std::size_t>& beside) {
  std::vector<companion> needs;
  std::vector before{&who};
  std::set seen{&who};
  const auto add = [&](const subject& first, bool promoted) {
    if (!beside.contains(first.position)) return;
    if (seen.insert(&first).second) before.push_back(&first);
    if (first.clone == nullptr) return;
    auto known = std::ranges::find(needs, first.position, &companion::resource);
    if (known == needs.end()) known = needs.insert(known, {first.position});
    known->promoted = known->promoted || (promoted && !has_replica_companion(first));
  };
  const auto follow_orders = [&](const subject& then) {
    for (const auto* o : then.as_then)
      if (binds(*o))
        for (const auto* first : o->first().members)
          add(*first, o->rule.first_action == action::promote && first->promotable());
  };
  std::map<const subject*, std::size_t> members_added; // by group
  for (std::size_t i = 0; i < before.size(); ++i) {
    const auto& at = *before[i];
    follow_orders(at);
    if (at.parent == nullptr) continue;
    const auto [added, is_new] = members_added.try_emplace(at.parent, 0);
    if (is_new) follow_orders(*at.parent);
    for (auto& rank = added->second; rank < at.rank; ++rank) add(*at.parent->members[rank], false);
  }
  return needs;
}

} // namespace follower_detail

std::vector<follower> followers_of_clones(const model& m) {
  std::vector<follower> all;
  const auto follows_clone = [](const auto& o) { return follower_detail::binds(o) && o.first().clone != nullptr; };
  const auto joins_clone = [](const auto& k) { return k.rule.weight.must() && k.with.clone != nullptr; };
  if (std::ranges::none_of(m.orders(), follows_clone) || std::ranges::none_of(m.colocations(), joins_clone)) return all;
  companions with(m);
  const auto is_clone = [&](const companion& one) { return m.resources()[one.resource].clone != nullptr; };
  for (const auto& r : m.resources()) {
    const auto found = r.clone == nullptr ? with.of(r, false) : std::vector<companion>{};
    if (std::ranges::none_of(found, is_clone)) continue;
    follower f{.who = r.position};
    std::set<std::size_t> beside;
    for (const auto& one : found) {
      beside.insert(one.resource);
      if (!is_clone(one) && one.resource != r.position) f.dragged.push_back(one.resource);
    }
    f.needs = follower_detail::needed_instances(r, beside);
    if (!f.needs.empty()) all.push_back(std::move(f));
  }
  return all;
}

} // namespace troupe::config
