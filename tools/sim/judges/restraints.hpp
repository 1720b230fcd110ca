// What the configuration and the operators' directives forbid for one resource, and where the log places it.
#pragma once

#include "actors/cluster/fencing/storage_access.hpp"
#include "actors/cluster/guests.hpp"
#include "tools/sim/judges/log_observer.hpp"

#include <set>

namespace troupe::sim {

// Unmanaged, or in maintenance on this node.
[[nodiscard]] bool is_hands_off(const cluster::state& s, const std::string& resource, const node_name& node = {});
// The same on any node that holds it or is assigned it, or `on-fail` forbids its stop.
[[nodiscard]] bool is_pinned(const cluster::state& s, const std::string& resource);
// The subjects of all maintenance directives, and the unmanaged resources.
[[nodiscard]] std::set<std::string> hands_off_subjects(const cluster::state& s);
// A directive names the resource or its group.
[[nodiscard]] bool is_steered(const cluster::state& s, const std::string& resource);
// What `#health` adds to the resource's score on the node.
[[nodiscard]] score health_score(const cluster::state& s, const std::string& resource, const node_name& node);
// The node gets actions, and no directive, node option or health attribute keeps the resource away.
[[nodiscard]] bool may_host(const cluster::state& s, const std::string& resource, const node_name& node);
// Null if the resource is not configured.
[[nodiscard]] const config::resource* configured_resource(const config::cluster& c, const std::string& resource);
[[nodiscard]] bool ignores_failures(const config::resource& r); // a monitor has on-fail = "ignore"

// Also while it is drained for a fence test.
inline bool in_standby(const cluster::state& s, const node_name& n) {
  const auto* fence = s.find(cluster::directive_key{command::directive_kind::fence, n.text});
  if (fence != nullptr && fence->value.test_from.value_or(stamp{}) != stamp{}) return true;
  return s.find(cluster::directive_key{command::directive_kind::standby, n.text}) != nullptr;
}
// Something could not be stopped there: it is about to be switched off.
inline bool is_condemned(const cluster::state& s, const node_name& n) {
  auto* shot = s.find(cluster::attempt_key{n});
  return (shot && shot->value.ended == cluster::attempt::end::open) ||
         std::ranges::any_of(s.all<cluster::holder_key>(), [&](auto& h) {
           return h.first.node == n && std::holds_alternative<cluster::stop_failed>(h.second.value.now);
         });
}
inline bool has_its_disks(const cluster::state& s, const node_name& n) {
  auto is = cluster::access_of(s, n).is;
  return is == cluster::access::needless || is == cluster::access::in;
}
inline bool may_act(const cluster::state& s, const node_name& n) {
  auto* m = s.find(cluster::member_key{n});
  return m && m->value.configured && std::holds_alternative<cluster::joined>(m->value.here) &&
         m->value.acts_from <= s.now() && !in_standby(s, n) && !is_condemned(s, n) && has_its_disks(s, n) &&
         !cluster::is_to_be_emptied(s, *config::find_node(s.config().value, n));
}

inline const std::vector<command::placement>& places(const cluster::state& s, const std::string& r) {
  static const std::vector<command::placement> nowhere;
  auto* found = s.find(cluster::assignment_key{resource_name{r}});
  return found ? found->value.places : nowhere;
}
inline bool belongs_on(const cluster::state& s, const std::string& r, const node_name& n) {
  return std::ranges::find(places(s, r), n, &command::placement::node) != places(s, r).end();
}

} // namespace troupe::sim
