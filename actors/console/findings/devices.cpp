// Findings about the means of fencing: devices and their plugs, watchdogs, and access to storage.
#include "actors/cluster/addresses/address_failover.hpp"
#include "actors/cluster/addresses/pair_loss.hpp"
#include "actors/cluster/fencing/device_reach.hpp"
#include "actors/cluster/fencing/left_over.hpp"
#include "actors/cluster/fencing/plug_proof.hpp"
#include "actors/cluster/fencing/plug_trust.hpp"
#include "actors/cluster/fencing/storage_access.hpp"
#include "actors/cluster/guests.hpp"
#include "actors/cluster/holdings.hpp"
#include "actors/console/findings/finders.hpp"
#include "conf/timers.hpp"
#include "messages/config/storage_fencing.hpp"
#include "messages/findings/kinds.hpp"

#include <set>

namespace troupe::console {

std::optional<finding> storage_finding(const cluster::state& s, const node_name& node) {
  using cluster::access;
  auto a = cluster::access_of(s, node);
  if (a.is == access::needless || a.is == access::in) return std::nullopt;
  const auto& m = *cluster::member_of(s, node);
  if (a.is == access::out && !std::holds_alternative<cluster::down>(m.here))
    return describe({.kind = finding_kind::storage_fenced, .node = node});
  if (!cluster::acting_session(s, node)) return std::nullopt;
  if (a.is == access::failed) return describe({.kind = finding_kind::unfencing_failed, .node = node, .cause = a.note});
  return describe({.kind = finding_kind::unfencing_pending, .node = node});
}

finding insufficient_storage_fencing(const cluster::state& s, const node_name& node) {
  bool here = cluster::acting_session(s, node).has_value();
  std::set<resource_name> held;
  cluster::for_each_holder_on(s, node, [&](const cluster::holder_key& key, const cluster::holder& h) {
    if (!here || cluster::needs_death(h)) held.insert(key.resource);
  });
  if (const auto* unseen = s.find(cluster::inventory_key{node}); unseen != nullptr && !here)
    held.insert(unseen->value.pending.begin(), unseen->value.pending.end());
  return {.kind = finding_kind::storage_fencing_insufficient, .node = node, .resources = {held.begin(), held.end()}};
}

// With the default `tolerate`, a proven plug saves about a second. Two voters read the power in any case.
static std::optional<finding> untested_plugs(const cluster::state& s) {
  constexpr duration notable_tolerate = std::chrono::seconds{5};
  const auto& c = s.config().value;
  if (c.tolerate < notable_tolerate || config::electors(c).size() == 2) return std::nullopt;
  auto nodes = cluster::nodes_with_untested_plugs(s);
  if (nodes.empty()) return std::nullopt;
  return finding{.kind = finding_kind::plugs_untested, .nodes = std::move(nodes), .time = c.tolerate};
}

std::vector<finding> plug_findings(const cluster::state& s) {
  std::vector<finding> out;
  for (const auto& [key, row] : s.all<cluster::plug_key>()) {
    finding f{.node = key.target, .device = key.device};
    if (cluster::is_plug_distrusted(s, key.device, key.target)) {
      const auto& distrust = *row.value.distrust;
      auto& wrong = out.emplace_back(f);
      wrong.kind = distrust.survived_off ? finding_kind::plug_not_connected : finding_kind::plug_reads_off;
      if (!distrust.went_down_with.empty()) {
        wrong.kind = finding_kind::plug_swapped;
        wrong.nodes = {distrust.went_down_with};
      }
    }
    const auto& pending = row.value.power_on;
    const auto* target = cluster::member_of(s, key.target);
    if (!pending || pending->failures == 0 || target == nullptr || !cluster::is_lost_or_dead(*target)) continue;
    f.kind = finding_kind::power_on_failing;
    f.count = pending->failures;
    f.cause = pending->last_error;
    out.push_back(std::move(f));
  }
  if (auto untested = untested_plugs(s)) out.push_back(std::move(*untested));
  return out;
}

// nullptr: a device keeps the node off, or cannot power it on.
static const config::fence_device* device_that_powers_on(const cluster::state& s, const node_name& node,
                                                         std::uint32_t level) {
  const config::fence_device* found = nullptr;
  for (const auto& d : s.config().value.devices) {
    if (d.level != level || !config::switches_power_of(d, node)) continue;
    const auto* plug = s.find(cluster::plug_key{node, d.name});
    if (!d.reboot || (plug != nullptr && plug->value.power_on && plug->value.power_on->failures > 0)) return nullptr;
    if (found == nullptr) found = &d;
  }
  return found;
}

std::vector<finding> booting_nodes(const cluster::state& s, stamp now) {
  std::vector<finding> out;
  for (const auto& [key, row] : s.all<cluster::attempt_key>()) {
    const auto& a = row.value;
    const auto* m = cluster::member_of(s, key.target);
    const auto* off = m != nullptr && m->boot == a.boot ? std::get_if<cluster::down>(&m->here) : nullptr;
    if (off == nullptr || a.ended != cluster::attempt::end::proved || a.by_operator) continue;
    // Maintenance of the node cancels a power-on.
    const cluster::directive_key maintenance{command::directive_kind::maintenance, key.target.text};
    if (span(off->since, now) > s.config().value.boot_grace || s.find(maintenance) != nullptr) continue;
    if (const auto* device = device_that_powers_on(s, key.target, a.level))
      out.push_back({.kind = finding_kind::node_booting, .node = key.target, .device = device->name});
  }
  return out;
}

// A watchdog or a storage frees services, and lets no half of the voters go on.
static bool is_unprovable(const cluster::state& s, const node_name& n) {
  auto& c = s.config().value;
  if (c.fencing == config::fencing_policy::off || config::is_witness(c, n) || cluster::is_guest(s, n)) return false;
  auto can_be_used = [&](const config::fence_device& d) {
    return std::ranges::binary_search(d.targets, n) && std::ranges::any_of(c.nodes, [&](const config::node& by) {
             if (config::shuts_out(d) && cluster::access_of(s, by.name).is == cluster::access::out) return false;
             return by.name != n && !by.light && !by.witness && !by.restricted && cluster::acting_session(s, by.name) &&
                    !cluster::cannot_fence(s, by.name, d, n);
           });
  };
  std::set<config::proof_kind> kinds; // that free only what accepts them, and change no votes
  for (auto& d : c.devices) {
    if (!can_be_used(d)) continue;
    if (!config::shuts_out(d)) return false;
    kinds.insert(config::proof_kind::storage);
  }
  if (s.find(cluster::lease_key{n}) != nullptr) kinds.insert(config::proof_kind::watchdog);
  if (kinds.empty() || s.constitution().voters.size() == 2) return true;
  bool waits = false;
  cluster::for_each_holder_on(s, n, [&](const cluster::holder_key& key, const cluster::holder& h) {
    waits = waits || std::ranges::none_of(
                         kinds, [&](auto kind) { return cluster::accepts_proof(s, key.resource, h.definition, kind); });
  });
  return waits;
}

// It keeps its time while it is armed.
static void add_short_watchdogs(finding_list& out, const cluster::state& s) {
  const auto due = conf::timers_of(s.config().value).lease_lasts;
  for (auto& [key, l] : s.all<cluster::lease_key>())
    if (cluster::acting_session(s, key.node) && l.value.lasts + std::chrono::seconds{1} <= due)
      add(out, {.kind = finding_kind::watchdog_too_short, .node = key.node});
}

// What takes a watchdog's word runs where no watchdog answers for it.
static void add_missing_watchdogs(finding_list& out, const cluster::state& s) {
  std::map<node_name, std::vector<resource_name>> found;
  for (auto& [key, h] : s.all<cluster::holder_key>()) {
    auto* d = s.find(cluster::definition_key{key.resource, h.value.definition});
    bool guarded = d == nullptr || !d->value.accepts.contains(config::proof_kind::watchdog) ||
                   s.find(cluster::lease_key{key.node}) != nullptr || config::is_address(d->value);
    if (!guarded && cluster::acting_session(s, key.node) && std::holds_alternative<cluster::running>(h.value.now))
      found[key.node].push_back(key.resource);
  }
  for (auto& [node, names] : found)
    add(out, {.kind = finding_kind::watchdog_missing, .node = node, .resources = names});
}

// As configured, but "survives the loss of any one node" is not true of these.
static void add_manual_failovers(finding_list& out, const cluster::state& s) {
  using config::proof_kind;
  auto& c = s.config().value;
  std::vector<resource_name> names;
  for (auto& r : c.resources)
    if (!config::is_address(r) &&
        std::ranges::none_of(std::array{proof_kind::power, proof_kind::watchdog, proof_kind::storage},
                             [&](auto kind) { return r.accepts.contains(kind); }))
      names.push_back(r.name);
  if (c.fencing == config::fencing_policy::devices && !names.empty())
    add(out, {.kind = finding_kind::manual_failover_only, .resources = names});
}

static void add_missing_devices(finding_list& out, const cluster::state& s) {
  auto& c = s.config().value;
  if (c.fencing != config::fencing_policy::devices || cluster::has_only_leased_resources(s)) return;
  if (cluster::has_only_pair_addresses(s)) return;
  std::set<node_name> targets;
  for (auto& d : c.devices) targets.insert(d.targets.begin(), d.targets.end());
  bool uses_watchdogs =
      std::ranges::any_of(c.resources, [](auto& r) { return r.accepts.contains(config::proof_kind::watchdog); });
  finding f{.kind = finding_kind::node_without_fence_device};
  for (auto& n : c.nodes) {
    // Whether an offline node has a watchdog is not known.
    bool guarded =
        uses_watchdogs && (!cluster::acting_session(s, n.name) || s.find(cluster::lease_key{n.name}) != nullptr);
    if (!targets.contains(n.name) && !n.witness && n.runs_in.empty() && !guarded) f.nodes.push_back(n.name);
  }
  if (!f.nodes.empty()) add(out, std::move(f));
}

void add_device_findings(cluster_status& out, const cluster::state& s) {
  add_missing_watchdogs(out.findings, s);
  add_manual_failovers(out.findings, s);
  add_missing_devices(out.findings, s);
  add_short_watchdogs(out.findings, s);
  for (const auto& n : s.config().value.nodes)
    if (auto found = storage_finding(s, n.name)) add(out.findings, std::move(*found));
  for (auto& m : out.members) {
    m.unprovable = m.configured && is_unprovable(s, m.node);
    m.shut_out = cluster::access_of(s, m.node).is == cluster::access::out;
  }
}

} // namespace troupe::console
