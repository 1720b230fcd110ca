#include "actors/console/inquiry/weakness.hpp"

#include "actors/cluster/addresses/address_failover.hpp"
#include "actors/cluster/addresses/pair_loss.hpp"
#include "actors/cluster/attributes/conditions.hpp"
#include "actors/cluster/fencing/left_over.hpp"
#include "actors/cluster/fencing/storage_access.hpp"
#include "actors/cluster/guests.hpp"
#include "actors/cluster/holdings.hpp"
#include "actors/cluster/ledger/new_lineage.hpp"
#include "actors/cluster/reports/record_text.hpp"
#include "actors/console/inquiry/fencing/storage_view.hpp"
#include "actors/console/inquiry/published_findings.hpp"
#include "actors/diagnosis/forecast.hpp"
#include "conf/timers.hpp"
#include "messages/findings/kinds.hpp"

#include <algorithm>
#include <array>
#include <map>
#include <set>

namespace troupe::console {

namespace weakness_view {

using cluster::member_key;

class finder {
public:
  finder(cluster_status& out, const cluster::state& s, stamp now)
    : out_(out)
    , s_(s)
    , now_(now) {}

  void find() {
    recovered();
    gates();
    rests();
    locks();
    add_published_findings(out_, s_);
    hosts();
    tickets();
    unguarded();
    beyond_devices();
    without_devices();
    hasty_watchdogs();
    for (auto& n : s_.config().value.nodes)
      if (auto found = storage_finding(s_, n.name)) add(out_.findings, std::move(*found));
    for (auto& m : out_.members) {
      m.unprovable = m.configured && is_unprovable(m.node);
      m.rests = cluster::rests_until(s_, m.node).has_value();
      m.shut_out = cluster::access_of(s_, m.node).is == cluster::access::out;
      m.given_up = m.configured && cluster::is_given_up(s_, m.node);
    }
  }

private:
  void say(finding f) { add(out_.findings, std::move(f)); }

  [[nodiscard]] bool is_joined(const node_name& n) const {
    auto* m = cluster::member_of(s_, n);
    return m && m->configured && std::holds_alternative<cluster::joined>(m->here);
  }

  void locks() {
    std::map<node_name, std::vector<resource_name>> waiting;
    for (auto& [key, d] : s_.all<cluster::directive_key>())
      if (cluster::is_shutdown_lock(key, d.value)) waiting[d.value.to].emplace_back(key.subject);
    for (auto& [node, names] : waiting) say({.kind = finding_kind::shutdown_locked, .node = node, .resources = names});
  }

  void recovered() {
    auto* told = cluster::recovery_of(s_);
    if (!told) return;
    finding f{.kind = finding_kind::cluster_recovered, .cause = cluster::recovery_text(told->value)};
    for (auto& gone : told->value.gone) f.nodes.push_back(gone.node);
    say(std::move(f));
  }

  // [K7] Nothing tells of it else, as place() gives such a node nothing that could wait.
  void gates() {
    for (auto& [key, m] : s_.all<member_key>()) {
      if (!is_joined(key.node) || std::max(now_, s_.now()) >= m.value.acts_from) continue;
      auto left = std::max<stamp::duration>(m.value.acts_from - now_, {});
      say({.kind = finding_kind::late_fencing_possible,
           .node = key.node,
           .time = std::chrono::ceil<std::chrono::seconds>(left)});
    }
  }

  // The resources and groups that are held, and with `true` those that are held promoted.
  [[nodiscard]] std::set<std::pair<std::string, bool>> held_names() const {
    std::set<std::pair<std::string, bool>> held;
    for (auto& [key, h] : s_.all<cluster::holder_key>()) {
      held.emplace(key.resource.text, false);
      if (h.value.role == config::role::promoted) held.emplace(key.resource.text, true);
    }
    for (auto& g : s_.config().value.groups)
      for (auto& member : g.members)
        for (bool promoted : {false, true})
          if (held.contains({member.text, promoted})) held.emplace(g.name.text, promoted);
    return held;
  }

  // Without its ticket a resource may still be on its way down, or be frozen.
  void tickets() {
    const auto missed = cluster::missed_tickets(s_);
    if (missed.empty()) return;
    const auto held = held_names();
    std::map<std::pair<std::string, finding_kind>, std::vector<resource_name>> affected;
    for (auto& [whose, ticket] : missed) {
      auto& name = whose.first;
      auto kind = held.contains(whose) ? finding_kind::active_without_ticket : finding_kind::ticket_not_granted;
      affected[{ticket, kind}].emplace_back(name);
    }
    for (auto& [key, names] : affected) say({.kind = key.second, .name = key.first, .resources = names});
  }

  void rests() {
    for (auto& [key, m] : s_.all<member_key>()) {
      auto until = cluster::rests_until(s_, key.node);
      if (!until) continue;
      auto left = std::chrono::ceil<std::chrono::minutes>(std::max<stamp::duration>(*until - now_, {}));
      say({.kind = finding_kind::node_flapping, .node = key.node, .time = left});
    }
  }

  // A watchdog or a storage frees services, and lets no half of the voters go on.
  [[nodiscard]] bool is_unprovable(const node_name& n) const {
    auto& c = s_.config().value;
    if (c.fencing == config::fencing_policy::off || config::is_witness(c, n) || cluster::is_guest(s_, n)) return false;
    auto can_be_used = [&](const config::fence_device& d) {
      return std::ranges::binary_search(d.targets, n) && std::ranges::any_of(c.nodes, [&](const config::node& by) {
               if (config::shuts_out(d) && cluster::access_of(s_, by.name).is == cluster::access::out) return false;
               return by.name != n && !by.light && !by.witness && !by.restricted && is_joined(by.name) &&
                      !cluster::cannot_fence(s_, by.name, d, n);
             });
    };
    std::set<config::proof_kind> kinds; // that free only what accepts them, and change no votes
    for (auto& d : c.devices) {
      if (!can_be_used(d)) continue;
      if (!config::shuts_out(d)) return false;
      kinds.insert(config::proof_kind::storage);
    }
    if (s_.find(cluster::lease_key{n}) != nullptr) kinds.insert(config::proof_kind::watchdog);
    if (kinds.empty() || s_.constitution().voters.size() == 2) return true;
    bool waits = false;
    cluster::for_each_holder_on(s_, n, [&](const cluster::holder_key& key, const cluster::holder& h) {
      waits = waits || std::ranges::none_of(kinds, [&](auto kind) {
                return cluster::accepts_proof(s_, key.resource, h.definition, kind);
              });
    });
    return waits;
  }

  // It keeps its time while it is armed.
  void hasty_watchdogs() {
    const auto due = conf::timers_of(s_.config().value).lease_lasts;
    for (auto& [key, l] : s_.all<cluster::lease_key>())
      if (is_joined(key.node) && l.value.lasts + std::chrono::seconds{1} <= due)
        say({.kind = finding_kind::watchdog_too_short, .node = key.node});
  }

  // What takes a watchdog's word runs where no watchdog answers for it.
  void unguarded() {
    std::map<node_name, std::vector<resource_name>> found;
    for (auto& [key, h] : s_.all<cluster::holder_key>()) {
      auto* d = s_.find(cluster::definition_key{key.resource, h.value.definition});
      bool guarded = d == nullptr || !d->value.accepts.contains(config::proof_kind::watchdog) ||
                     s_.find(cluster::lease_key{key.node}) != nullptr || config::is_address(d->value);
      if (!guarded && is_joined(key.node) && std::holds_alternative<cluster::running>(h.value.now))
        found[key.node].push_back(key.resource);
    }
    for (auto& [node, names] : found) say({.kind = finding_kind::watchdog_missing, .node = node, .resources = names});
  }

  // As configured, but "survives the loss of any one node" is not true of these.
  void beyond_devices() {
    using config::proof_kind;
    auto& c = s_.config().value;
    std::vector<resource_name> names;
    for (auto& r : c.resources)
      if (!config::is_address(r) &&
          std::ranges::none_of(std::array{proof_kind::power, proof_kind::watchdog, proof_kind::storage},
                               [&](auto kind) { return r.accepts.contains(kind); }))
        names.push_back(r.name);
    if (c.fencing == config::fencing_policy::devices && !names.empty())
      say({.kind = finding_kind::manual_failover_only, .resources = names});
  }

  void without_devices() {
    auto& c = s_.config().value;
    if (c.fencing != config::fencing_policy::devices || cluster::fails_over_by_lease(s_)) return;
    if (cluster::has_only_pair_addresses(s_)) return;
    std::set<node_name> targets;
    for (auto& d : c.devices) targets.insert(d.targets.begin(), d.targets.end());
    bool uses_watchdogs =
        std::ranges::any_of(c.resources, [](auto& r) { return r.accepts.contains(config::proof_kind::watchdog); });
    finding f{.kind = finding_kind::node_without_fence_device};
    for (auto& n : c.nodes) {
      // Whether an offline node has a watchdog is not known.
      bool guarded = uses_watchdogs && (!is_joined(n.name) || s_.find(cluster::lease_key{n.name}) != nullptr);
      if (!targets.contains(n.name) && !n.witness && n.runs_in.empty() && !guarded) f.nodes.push_back(n.name);
    }
    if (!f.nodes.empty()) say(std::move(f));
  }

  void hosts() {
    for (const auto& [key, entry] : s_.all<member_key>()) {
      const auto& host = entry.value.host;
      if (host == command::host_status{} || !is_joined(key.node)) continue;
      if (!host.launch_error.empty())
        say({.kind = finding_kind::launch_failing, .node = key.node, .cause = host.launch_error});
      else
        say({.kind = finding_kind::monitors_late,
             .node = key.node,
             .resources = host.late_monitors,
             .more_resources = host.more_late_monitors});
    }
  }

  cluster_status& out_;
  const cluster::state& s_;
  stamp now_;
};

} // namespace weakness_view

void add_weaknesses(cluster_status& out, const cluster::state& s, stamp now) {
  weakness_view::finder(out, s, now).find();
}

void add_next_losses(cluster_status& out, const cluster::state& s, std::size_t work) {
  const auto& c = s.config().value;
  const auto is_away = [&](auto& n) {
    return !cluster::acting_session(s, n.name) || cluster::has_own_standby(s, n.name);
  };
  if (s.all<cluster::failure_key>().empty() && std::ranges::none_of(c.nodes, is_away)) return;
  std::set<node_name> in_use;
  for (const auto& [key, a] : s.all<cluster::assignment_key>())
    for (const auto& p : a.value.places)
      if (cluster::acting_session(s, p.node)) in_use.insert(p.node);
  auto left = std::max<std::size_t>(1, work / std::max<std::size_t>(1, c.nodes.size() * c.resources.size()));
  auto copy = s;
  for (const auto& node : in_use) {
    if (left-- == 0) return add(out.findings, {.kind = finding_kind::failover_check_incomplete});
    if (const auto down = diagnosis::without_successor(copy, node); !down.empty())
      add(out.findings, {.kind = finding_kind::no_failover_node, .node = node, .resource = down[0], .resources = down});
  }
}

} // namespace troupe::console
