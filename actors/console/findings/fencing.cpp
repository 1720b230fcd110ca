// The nodes that still have to be fenced, and the findings about them and about fence attempts.
#include "actors/cluster/addresses/address_failover.hpp"
#include "actors/cluster/addresses/pair_loss.hpp"
#include "actors/cluster/fencing/fence_conflicts.hpp"
#include "actors/cluster/fencing/left_over.hpp"
#include "actors/cluster/fencing/power_cycle.hpp"
#include "actors/cluster/fencing/storage_access.hpp"
#include "actors/cluster/guests.hpp"
#include "actors/cluster/holdings.hpp"
#include "actors/cluster/reports/record_text.hpp"
#include "actors/console/findings/finders.hpp"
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

namespace fencing_finder {

using command::directive_kind;

constexpr duration failure_is_recent = std::chrono::hours{1};

// An earlier failure is reported during each retry, too. Otherwise a slow device that always fails looks healthy.
// Of several devices, the executor reports the one that has failed (fence_target_failing).
void add_attempt(const cluster_status& c, const attempt_line& a, finding_list& out) {
  if (!a.failed)
    out.push_back({.kind = finding_kind::fencing_in_progress, .node = a.target, .nodes = {a.executor}, .time = a.age});
  if (!a.failed && a.failures == 0) {
    // The retries of the first attempt can take a minute.
    if (!a.last_error.empty())
      out.push_back(
          {.kind = finding_kind::fence_call_failed, .node = a.target, .device = a.device, .cause = a.last_error});
    return;
  }
  finding f{.kind = finding_kind::fencing_failed,
            .node = a.target,
            .device = a.device,
            .count = a.failures,
            .cause = a.failed ? a.note : a.last_error};
  const auto needed = std::ranges::find(c.proofs, a.target, &proof_line::node);
  if (needed != c.proofs.end()) {
    if (needed->devices.size() == 1) f.device = needed->devices.front();
  } else if (find_directive(c, directive_kind::fence, a.target.text) == nullptr) {
    if (a.age >= failure_is_recent) return;
    f.kind = finding_kind::fencing_failed_earlier;
    f.time = a.age;
  }
  out.push_back(std::move(f));
}

void add_unfenced(const cluster_status& c, const proof_line& p, finding_list& out) {
  const auto report = [&](finding_kind kind) {
    out.push_back({.kind = kind, .node = p.node, .resources = p.held, .more_resources = p.more});
  };
  if (p.attempt) return;
  if (p.obstacle) return out.push_back(*p.obstacle);
  if (find_directive(c, directive_kind::maintenance, "") != nullptr) return report(finding_kind::fencing_suspended);
  const bool assumed = c.fencing == config::fencing_policy::off && !p.here;
  if (p.devices.empty() && !assumed) return report(finding_kind::no_fence_device);
  if (p.last_failure.empty()) return report(finding_kind::fencing_pending);
  if (std::ranges::count(c.attempts, p.node, &attempt_line::target) == 0) // its executor was lost
    out.push_back({.kind = finding_kind::fencing_failed, .node = p.node, .cause = p.last_failure});
}

} // namespace fencing_finder

void add_fencing_findings(const node_status& s, finding_list& out) {
  const auto& c = *s.cluster;
  for (auto& f : policy_findings(c.fencing, c.fails_over_by_lease)) out.push_back(std::move(f));
  for (const auto& a : c.attempts) fencing_finder::add_attempt(c, a, out);
  for (const auto& p : c.proofs) fencing_finder::add_unfenced(c, p, out);
  for (const auto& w : c.waits)
    if (w.why == wait_reason::fence_ordered)
      out.push_back({.kind = finding_kind::fencing_requested,
                     .node = w.node,
                     .what = w.what,
                     .next_command = lifting(command::directive_kind::fence, w.node.text)});
}

} // namespace troupe::console
