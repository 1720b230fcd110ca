#include "actors/cluster/fencing/power_cycle.hpp"

#include "actors/cluster/fencing/device_reach.hpp"
#include "actors/cluster/fencing/fence_conflicts.hpp"
#include "actors/cluster/fencing/left_over.hpp"
#include "actors/cluster/fencing/plug_trust.hpp"
#include "actors/cluster/holdings.hpp"
#include "messages/config/node_kinds.hpp"
#include "messages/config/storage_fencing.hpp"

#include <algorithm>
#include <set>

namespace troupe::cluster {

namespace cycle_detail {

bool waits_for_power_proof(const state& s, const holder_key& key, const holder& h) {
  const auto& resources = s.config().value.resources;
  auto configured = std::ranges::find(resources, key.resource, &config::resource::name);
  if (configured == resources.end()) return false;
  auto group = group_of(s, key.resource);
  return accepts_proof(s, key.resource, h.definition, config::proof_kind::power) &&
         wanted_role(s, *configured, group) != config::role::stopped && !left_alone(s, key.resource, key.node, group);
}

bool cannot_be_drained(const state& s, const holder_key& key, const holder& h) {
  return std::holds_alternative<stop_failed>(h.now) || left_alone(s, key.resource, key.node, group_of(s, key.resource));
}

// 0: no device switches the node's power.
std::uint32_t last_power_level(const state& s, const node_name& node) {
  std::uint32_t last = 0;
  for (const auto& d : s.config().value.devices)
    if (config::switches_power_of(d, node)) last = std::max(last, d.level);
  return last;
}

std::optional<stamp> paused_until(const state& s, const node_name& node) {
  const auto* last = s.find(attempt_key{node});
  const auto* m = member_of(s, node);
  if (last == nullptr || m == nullptr || last->value.ended != attempt::end::failed) return std::nullopt;
  stamp until = last->value.opened_at + power_cycle_retry;
  bool pauses = last->value.boot == m->boot && s.now() < until && last->value.level >= last_power_level(s, node);
  return pauses ? std::optional(until) : std::nullopt;
}

bool could_be_fenced_now(const state& s, const node_name& node) {
  for (const auto& d : s.config().value.devices) {
    if (!config::switches_power_of(d, node) || distrusted_since(s, node, d.level)) continue;
    for (const auto& [key, executor] : s.all<member_key>()) {
      if (key.node == node || !can_execute_fencing(s, key.node) || cannot_fence(s, key.node, d, node)) continue;
      command::fence_attempt wanted{node, member_of(s, node)->boot, key.node, executor.value.session, d.level};
      if (!fence_conflict_or_delay(s, wanted, s.now())) return true;
    }
  }
  return false;
}

bool is_unblocked_by_cycle(const state& s, const node_name& node) {
  if (s.config().value.fencing != config::fencing_policy::devices) return false;
  if (!acting_session(s, node) || !dead_but_held(s, node) || last_power_level(s, node) == 0) return false;
  const auto& m = *member_of(s, node);
  if (stays_off_when_fenced(s, node) || quorum_depends_on(s, node) || leaves_alone(s, node) || is_told_to_go(s, m))
    return false;
  bool unblocks = false, harms = false;
  for_each_holder_on(s, node, [&](const holder_key& key, const holder& h) {
    if (key.boot == m.boot)
      harms = harms || cannot_be_drained(s, key, h);
    else
      unblocks = unblocks || waits_for_power_proof(s, key, h);
  });
  return unblocks && !harms;
}

} // namespace cycle_detail

bool needs_power_cycle(const state& s, const node_name& node) {
  if (!cycle_detail::is_unblocked_by_cycle(s, node)) return false;
  const auto* configured = config::find_node(s.config().value, node);
  return configured == nullptr || !configured->is_always_fenced();
}

bool is_drained(const state& s, const node_name& node) {
  bool drained = s.find(inventory_key{node}) == nullptr;
  auto boot = member_of(s, node)->boot;
  for_each_holder_on(s, node, [&](const holder_key& key, const holder&) { drained = drained && key.boot != boot; });
  return drained;
}

std::optional<node_name> node_to_drain(const state& s) {
  // Every placement calls this, so it avoids a lookup by name for each holder. A boot is numbered by the log index of
  // its join, which no other node shares.
  std::vector<log_index> current_boots;
  bool any_died = false;
  for (const auto& [key, m] : s.all<member_key>()) {
    any_died = any_died || m.value.dead_up_to.has_value();
    if (m.value.boot != log_index{}) current_boots.push_back(m.value.boot);
  }
  if (!any_died) return std::nullopt;
  std::ranges::sort(current_boots);
  std::set<node_name> rebooted;
  for (const auto& [key, row] : s.all<holder_key>())
    if (!std::ranges::binary_search(current_boots, key.boot)) rebooted.insert(key.node);
  for (const auto& node : rebooted)
    if (needs_power_cycle(s, node) && !cycle_detail::paused_until(s, node) &&
        cycle_detail::could_be_fenced_now(s, node))
      return node;
  return std::nullopt;
}

std::optional<stamp> next_power_cycle_retry(const state& s) {
  std::optional<stamp> first;
  for (const auto& [key, row] : s.all<attempt_key>())
    if (auto until = cycle_detail::paused_until(s, key.target); until && needs_power_cycle(s, key.target))
      first = std::min(first.value_or(*until), *until);
  return first;
}

} // namespace troupe::cluster
