#include "actors/cluster/replication/sync_set_rules.hpp"

#include "actors/cluster/holdings.hpp"
#include "actors/cluster/replication/positions.hpp"
#include "messages/config/node_kinds.hpp"

#include <algorithm>
#include <iterator>

namespace troupe::cluster::rules {

namespace sync_set_detail {

using replication::sync_set;

template <class Change>
void update_each(transaction& t, Change change) {
  std::vector<sync_set_key> keys;
  for (const auto& [key, found] : t.now().all<sync_set_key>()) keys.push_back(key);
  for (const auto& key : keys) t.update(key, change);
}

void begin_promotion(sync_set& set, const node_name& node, log_index at) {
  if (set.promotion == log_index{}) set.last_break = at;
  set.is_invalid = false;
  set.promotion = set.generation = at;
  set.last_primary = node;
  set.members = {node};
  set.lags.clear();
}

void invalidate(sync_set& set, log_index at) {
  set = {
      .resource = set.resource, .is_invalid = true, .instances = set.instances, .generation = at, .copies = set.copies};
}

// Any of these nodes may have the newest data of a new resource.
std::vector<node_name> possible_nodes(const state& s, const resource_name& resource) {
  const auto& c = s.config().value;
  const auto group = group_of(s, resource);
  std::vector<node_name> nodes;
  for (const auto& n : c.nodes) {
    const bool is_banned = std::ranges::any_of(c.locations, [&](const config::location& l) {
      return (l.what == resource.text || l.what == group) && !l.promoted && l.weight.must_not() &&
             config::applies_as_configured(l, n);
    });
    if (!n.witness && !is_banned && !config::never_on(c, n.name).contains(resource)) nodes.push_back(n.name);
  }
  std::ranges::sort(nodes);
  return nodes;
}

bool runs_as_primary(const holder& h) {
  return h.role == config::role::promoted && std::holds_alternative<running>(h.now) &&
         !(h.open && h.open->action == config::action::promote);
}

void follow_roles(const transaction& t, sync_set& set) {
  const auto& s = t.now();
  const bool had_no_primary = set.question != log_index{};
  bool any_promoted = false;
  for_each_holder_of(s, set.resource, [&](const holder_key& key, const holder& h) {
    if (h.role != config::role::promoted) return;
    any_promoted = true;
    const bool is_ordered = h.open && h.open->id == t.at() && h.open->action == config::action::promote;
    // A last primary that is found promoted again has lost its replicas, so it is the only member too.
    if (is_ordered || (key.node == set.last_primary && had_no_primary))
      begin_promotion(set, key.node, t.at());
    else if (key.node != set.last_primary && !set.is_invalid && !is_new(set) &&
             left_alone(s, set.resource, key.node, group_of(s, set.resource)))
      invalidate(set, t.at()); // an operator has promoted it by hand
  });
  if (any_promoted) {
    set.question = {};
    set.positions.clear();
  } else if (!had_no_primary && may_be_active(s, set.resource).promoted == 0) {
    set.question = t.at();
  }
}

// With some agents, any replica that connects can acknowledge a commit. So it is a member before it can connect.
void follow_instances(const transaction& t, sync_set& set) {
  std::set<node_name> instances;
  node_name primary;
  for_each_holder_of(t.now(), set.resource, [&](const holder_key& key, const holder& h) {
    instances.insert(key.node);
    if (key.node == set.last_primary && runs_as_primary(h)) primary = key.node;
  });
  if (primary == set.primary && std::ranges::equal(instances, set.instances)) return;
  if (set.question == log_index{} && !is_new(set) && set.members.size() > 1) {
    std::set members(set.members.begin(), set.members.end());
    std::ranges::set_difference(instances, set.instances, std::inserter(members, members.end()));
    set.members.assign(members.begin(), members.end());
  }
  // The data may have changed while the node had no instance, so a new one must answer for itself.
  std::erase_if(set.positions, [&](const auto& each) {
    return instances.contains(each.node) && !std::ranges::binary_search(set.instances, each.node);
  });
  set.primary = primary;
  set.instances.assign(instances.begin(), instances.end());
  set.generation = t.at();
  std::erase_if(set.lags, [&](const auto& lag) { return !instances.contains(lag.node); });
  std::erase_if(set.copies, [&](const auto& copy) { return !instances.contains(copy.node); });
}

void apply(const transaction& t, sync_set& set, const holder_key& key, const replication::primary_report& report) {
  if (report.generation != set.generation || !runs_as_primary(t.now().find(key)->value)) return;
  if (set.last_primary.empty()) {
    if (may_be_active(t.now(), set.resource).promoted == 1) begin_promotion(set, key.node, t.at());
    return;
  }
  if (key.node != set.primary) return;
  set.lags.clear();
  for (const auto& node : set.instances)
    if (const auto lag = std::ranges::find(report.lags, node, &replication::lag::node);
        lag != report.lags.end() && node != key.node)
      set.lags.push_back(*lag);
  if (report.members.empty()) return;
  set.generation = t.at(); // also if nothing else changes: the node waits for the decision
  if (std::ranges::binary_search(report.members, key.node) && std::ranges::includes(set.instances, report.members))
    set.members = report.members;
}

void apply(const transaction&, sync_set& set, const holder_key& key, const replication::position_report& report) {
  if (set.question == log_index{} || report.question != set.question) return;
  const replication::position result{key.node, report.value, report.error};
  const auto at = std::ranges::lower_bound(set.positions, key.node, {}, &replication::position::node);
  if (at == set.positions.end() || at->node != key.node)
    set.positions.insert(at, result);
  else if (!at->is_answer())
    *at = result;
}

void apply(const transaction&, sync_set& set, const holder_key& key, replication::copy_state report) {
  std::erase_if(set.copies, [&](const auto& copy) { return copy.node == key.node; });
  report.node = key.node;
  if (report != replication::copy_state{key.node})
    set.copies.insert(std::ranges::lower_bound(set.copies, key.node, {}, &replication::copy_state::node), report);
}

} // namespace sync_set_detail

void configure_sync_sets(transaction& t) {
  using namespace sync_set_detail;
  if (!t.now().has(feature::positions)) return;
  for (const auto& r : t.now().config().value.resources) {
    if (!r.promotable || !r.promotable->by_position) {
      t.erase(sync_set_key{r.name});
      continue;
    }
    const auto* known = sync_set_of(t.now(), r.name);
    auto set = known != nullptr ? *known : sync_set{.resource = r.name, .generation = t.at()};
    if (is_new(set)) set.members = possible_nodes(t.now(), r.name);
    t.put(sync_set_key{r.name}, std::move(set));
  }
}

void follow_sync_sets(transaction& t) {
  sync_set_detail::update_each(t, [&](replication::sync_set& set) {
    sync_set_detail::follow_roles(t, set);
    sync_set_detail::follow_instances(t, set);
  });
}

void apply_replication_report(transaction& t, const node_name& node, const replication::report& report) {
  const holder_key key{report.resource, report.ordinal, node, member_of(t.now(), node)->boot};
  if (sync_set_of(t.now(), report.resource) == nullptr || t.now().find(key) == nullptr) return;
  t.update(sync_set_key{report.resource}, [&](replication::sync_set& set) {
    std::visit([&](const auto& what) { sync_set_detail::apply(t, set, key, what); }, report.what);
  });
}

void make_only_member(transaction& t, const resource_name& resource, const node_name& node) {
  t.update(sync_set_key{resource}, [&](auto& set) {
    sync_set_detail::begin_promotion(set, node, t.at());
    set.last_break = t.at();
  });
}

void invalidate_sync_sets(transaction& t) {
  sync_set_detail::update_each(t, [&](auto& set) { sync_set_detail::invalidate(set, t.at()); });
}

// The node stays a member that is unheard.
void forget_copies_on(transaction& t, const node_name& node) {
  sync_set_detail::update_each(t, [&](replication::sync_set& set) {
    std::erase_if(set.positions, [&](const auto& each) { return each.node == node; });
    if (set.last_primary != node) return;
    set.last_primary = {};
    set.generation = t.at();
  });
}

} // namespace troupe::cluster::rules
