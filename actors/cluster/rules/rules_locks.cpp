// `shutdown-lock`: what runs once is not moved when its node leaves in order. It is stopped, and waits for that node.
//
// A lock is an order to stop that the cluster gives itself, with the node in `to` and an end. So placing, `status` and
// `why` know it like an operator's, and `troupe start` replaces it. It only ever keeps something from running.
// Rejected: to keep the assignment to a node that is gone. Every reader of assignments would have to know of that.
#include "actors/cluster/holdings.hpp"
#include "actors/cluster/requests/directive_claims.hpp"
#include "actors/cluster/rules/rules.hpp"

#include <algorithm>
#include <vector>

namespace troupe::cluster::rules {

namespace locks {

using command::directive_kind;

const command::directive_origin origin{command::origin_kind::shutdown_lock};

bool runs_once(const config::cluster& c, const config::resource& r, const std::string& group) {
  auto is_cloned = [&](const config::group& g) { return g.clone && g.name.text == group; };
  return !r.clone && !r.promotable && !r.numbered && std::ranges::none_of(c.groups, is_cloned);
}

void put_all(transaction& t, const node_name& node) {
  const auto& s = t.now();
  const auto& c = s.config().value;
  auto ends = s.now() + std::chrono::ceil<stamp::duration>(*c.shutdown_lock);
  auto note = "waiting for " + node.text + " to rejoin";
  for (const auto& r : c.resources) {
    const auto* assigned = s.find(assignment_key{r.name});
    if (!assigned || assigned->value.places.size() != 1 || assigned->value.places[0].node != node) continue;
    if (may_be_active_on(s, r.name, node).active == 0) continue;
    auto group = group_of(s, r.name);
    if (!runs_once(c, r, group) || left_alone(s, r, node, group)) continue;
    if (wanted_role(s, r, group) == config::role::stopped) continue;
    put_claim(t, {directive_kind::target_role, r.name.text}, origin,
              {config::role::stopped, node, std::string(command::lock_owner), note, ends});
  }
}

// Answers whose they were.
template <class Meant>
std::vector<resource_name> erase_if(transaction& t, Meant meant) {
  std::vector<resource_name> freed;
  for (const auto& [key, d] : t.now().all<directive_key>())
    if (const auto* lock = find_claim(t.now(), key, origin); lock && meant(resource_name{key.subject}, lock->to))
      freed.emplace_back(key.subject);
  for (const auto& r : freed) drop_claim(t, {directive_kind::target_role, r.text}, origin);
  return freed;
}

} // namespace locks

std::vector<resource_name> end_locks(transaction& t, const node_name& node) {
  return locks::erase_if(t, [&](const resource_name&, const node_name& to) { return to == node; });
}

void end_unconfigured_locks(transaction& t) {
  const auto& s = t.now();
  locks::erase_if(t, [&](const resource_name& r, const node_name& to) {
    const auto* configured = standing_of(s, r);
    return !s.config().value.shutdown_lock || !configured || configured->may != allowance{} || !member_of(s, to);
  });
}

// Whatever an operator says of the node's standby ends them: the node would not lift that when it is back.
void lock_by_standby(transaction& t, const provenance& from, const command::directive& standby) {
  if (!t.now().config().value.shutdown_lock) return;
  const node_name node{standby.subject};
  const auto* remains = t.now().find(directive_key{command::directive_kind::standby, node.text});
  if (!standby.lifted && !from.by.user && from.why == reason::drain) {
    if (remains->value.other_claims.empty()) locks::put_all(t, node); // another claim wants the resources moved
    return;
  }
  for (const auto& r : end_locks(t, node))
    if (!remains && acting_session(t.now(), node)) // it is placed as if it had stayed
      t.put(assignment_key{r}, {{command::placement{.node = node, .role = config::role::started}}});
}

} // namespace troupe::cluster::rules
