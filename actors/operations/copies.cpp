#include "actors/operations/copies.hpp"

#include "actors/cluster/holdings.hpp"
#include "actors/cluster/readiness.hpp"
#include "actors/cluster/requests/directive_claims.hpp"
#include "actors/cluster/what_if.hpp"
#include "actors/supervisor/survival/successor.hpp"
#include "messages/promotion.hpp"

namespace troupe::operations {

namespace copy_detail {

bool is_working(const cluster::state& s, const cluster::holder_key& key, const std::set<node_name>& ignored) {
  const auto* found = s.find(key);
  const auto* m = cluster::member_of(s, key.node);
  return found != nullptr && cluster::is_ready(found->value) && m != nullptr && cluster::is_trusted(*m) &&
         m->boot == key.boot && !ignored.contains(key.node);
}

void bring_online(cluster::transaction& t, const cluster::state& before, const node_name& node) {
  using namespace cluster;
  t.erase(directive_key{command::directive_kind::standby, node.text});
  t.erase(directive_key{command::directive_kind::maintenance, node.text});
  t.erase(directive_key{command::directive_kind::fence, node.text});
  t.erase(attempt_key{node});
  if (acting_session(before, node)) return;
  for_each_holder_on(before, node, [&](const holder_key& key, const holder&) { t.erase(key); });
  t.erase(inventory_key{node});
  suppose_online(t, node);
}

} // namespace copy_detail

void census::add(const cluster::holder_key& key, config::role role) {
  auto& counted = all_[key.resource];
  ++counted.running;
  if (role == config::role::promoted) ++counted.promoted;
  counted.places.emplace(key.node, role);
}

const copies& census::of(const resource_name& resource) const {
  static const copies none;
  const auto found = all_.find(resource);
  return found == all_.end() ? none : found->second;
}

census census::of_present(const cluster::state& s, const std::set<node_name>& ignored) {
  census out;
  for (const auto& [key, found] : s.all<cluster::holder_key>())
    if (copy_detail::is_working(s, key, ignored) && !found.value.open) out.add(key, found.value.role);
  return out;
}

census census::of_plan(const cluster::state& now, const cluster::state& after, const std::set<node_name>& ignored) {
  census out;
  for (const auto& [key, found] : after.all<cluster::holder_key>()) {
    if (!copy_detail::is_working(after, key, ignored)) continue;
    const auto verdict = supervisor::judge_successor(now, key.resource, key.node, found.value.role);
    if (supervisor::cannot_start(verdict)) continue;
    out.add(key, verdict == supervisor::takeover::promote_failed ? config::role::started : found.value.role);
  }
  return out;
}

bool has_failures(const cluster::state& s, const resource_name& resource) {
  const auto& all = s.all<cluster::failure_key>();
  const auto first = all.lower_bound({resource});
  return first != all.end() && first->first.resource == resource;
}

cluster::state as_if_healthy(cluster::state s, const node_name& except) {
  const auto before = s;
  cluster::transaction t(s, s.index().next(), s.now(), {});
  cluster::suppose_no_failures(t);
  cluster::suppose_no_lag(t);
  for (const auto& [key, found] : before.all<cluster::directive_key>())
    if (key.kind == command::directive_kind::ban || key.kind == command::directive_kind::move)
      cluster::rules::drop_claims_if(t, key, [](const cluster::directive& claim) {
        return claim.expires || claim.origin.kind == command::origin_kind::operation;
      });
  for (const auto& node : before.config().value.nodes) {
    if (node.name == except) continue;
    copy_detail::bring_online(t, before, node.name);
    for (const auto& r : before.config().value.resources)
      if (r.promotable)
        for (auto lasts : {command::lifetime::reboot, command::lifetime::forever})
          t.put(cluster::attribute_key{node.name, lasts, promotion_attribute(r.name)}, {"1"});
  }
  t.commit();
  return s;
}

} // namespace troupe::operations
