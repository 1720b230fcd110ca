#include "actors/console/inquiry/resources/services.hpp"

#include "actors/cluster/addresses/address_failover.hpp"
#include "actors/cluster/fencing/fence_conflicts.hpp"
#include "actors/cluster/guests.hpp"
#include "actors/cluster/holdings.hpp"
#include "actors/cluster/fencing/left_over.hpp"
#include "actors/cluster/addresses/pair_loss.hpp"
#include "actors/cluster/fencing/power_cycle.hpp"
#include "actors/cluster/reports/record_text.hpp"
#include "actors/cluster/fencing/storage_access.hpp"
#include "actors/console/inquiry/addresses/address_findings.hpp"
#include "actors/console/inquiry/fencing/storage_view.hpp"
#include "messages/findings/kinds.hpp"

#include <algorithm>
#include <optional>

namespace troupe::console {

namespace service_view {

using cluster::holder_key;

void hold(proof_line& line, const resource_name& r) {
  if (line.held.size() < max_held_shown)
    line.held.push_back(r);
  else
    ++line.more;
}

void set_obstacle(proof_line& line, finding f) {
  f.node = line.node;
  line.obstacle = describe(std::move(f));
  line.spared = cut(text_of(*line.obstacle), max_shown);
}

finding_kind way_to_free(const cluster::state& s, const node_name& node) {
  if (cluster::needs_power_cycle(s, node)) return finding_kind::power_cycle_pending;
  if (cluster::would_free_left_over(s, node, config::proof_kind::operator_word)) return finding_kind::confirmation_needed;
  if (cluster::would_free_left_over(s, node, config::proof_kind::power) && !cluster::is_past_fencing(s, node))
    return finding_kind::power_fencing_needed;
  return finding_kind::fencing_not_accepted;
}

std::optional<finding> obstacle_of(const cluster::state& s, const proof_line& line) {
  if (auto broken = cluster::broken_beyond_node(s, line.node); !broken.empty()) {
    finding f{.kind = finding_kind::fencing_withheld};
    for (auto& each : broken) f.resources.push_back(each.resource);
    return f;
  }
  if (cluster::fencing_would_end_quorum(s, line.node)) return finding{.kind = finding_kind::fencing_costs_quorum};
  if (line.attempt) return std::nullopt;
  if (auto* machine = config::machine_of(s.config().value, line.node))
    return finding{.kind = finding_kind::guest_not_stopped, .resource = *machine};
  if (line.devices.empty() && !config::storage_devices_of(s.config().value, line.node).empty())
    return insufficient_storage_fencing(s, line.node);
  return std::nullopt;
}

// What a proof of death did not free, because it accepts another kind only.
void left_over(cluster_status& out, const cluster::state& s, const node_name& node) {
  auto boot = cluster::dead_but_held(s, node);
  if (!boot) return;
  proof_line line;
  line.node = node;
  line.boot = *boot;
  line.left_over = true;
  for (auto& [at, h] : s.all<holder_key>())
    if (at.node == node && at.boot <= *boot) hold(line, at.resource);
  set_obstacle(line, {.kind = way_to_free(s, node), .resources = line.held, .more_resources = line.more});
  append(out.proofs, out.left_out, std::move(line));
}

void proofs(cluster_status& out, const cluster::state& s) {
  for (auto& [key, m] : s.all<cluster::member_key>()) {
    left_over(out, s, key.node);
    bool suspected = cluster::is_braked(s, m.value);
    if (!cluster::needs_proof(s, key.node) && !(suspected && cluster::is_unclean_if_lost(s, key.node))) continue;
    if (cluster::waits_only_for_expiry(s, key.node) && has_no_power_fencing(s, key.node)) continue;
    const bool is_online = std::holds_alternative<cluster::joined>(m.value.here);
    const bool is_optional = !is_online && has_no_power_fencing(s, key.node); // for addresses with `pair-failover`
    if (is_optional && cluster::holds_only_pair_addresses(s, key.node)) continue;
    const auto waits = [&](const resource_name& r) { return !is_optional || !cluster::fails_over_in_pair(s, r); };
    proof_line line;
    line.node = key.node;
    line.boot = m.value.boot;
    line.here = is_online;
    if (auto* a = s.find(cluster::attempt_key{key.node})) {
      line.attempt = a->value.ended == cluster::attempt::end::open;
      bool failed = !line.attempt && a->value.boot == line.boot && a->value.ended != cluster::attempt::end::proved;
      if (line.attempt) line.last_failure = shortened(a->value.last_error, max_noted);
      if (failed) line.last_failure = shortened(cluster::attempt_detail(a->value), max_noted);
    }
    for (auto& d : s.config().value.devices)
      if (config::switches_power_of(d, key.node)) line.devices.push_back(d.name);
    auto shutters = config::storage_devices_of(s.config().value, key.node);
    if (cluster::worth_shutting_out(s, key.node))
      for (auto* d : shutters) line.devices.push_back(d->name);
    if (auto obstacle = obstacle_of(s, line)) set_obstacle(line, std::move(*obstacle));
    for (auto& [at, h] : s.all<holder_key>())
      if (at.node == key.node && waits(at.resource)) hold(line, at.resource);
    if (auto* unseen = s.find(cluster::inventory_key{key.node}))
      for (auto& r : unseen->value.pending)
        if (!s.find(holder_key{r, 0, key.node, unseen->value.boot}) && waits(r)) hold(line, r);
    append(out.proofs, out.left_out, std::move(line));
  }
}

} // namespace service_view

void add_unfenced_nodes(cluster_status& out, const cluster::state& s, stamp now) {
  for (auto& a : out.attempts) a.age = now - a.opened_at;
  service_view::proofs(out, s);
}

} // namespace troupe::console
