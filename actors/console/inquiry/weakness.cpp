#include "actors/console/inquiry/weakness.hpp"

#include "actors/cluster/addresses/address_failover.hpp"
#include "actors/cluster/addresses/pair_loss.hpp"
#include "actors/cluster/attributes/attributes.hpp"
#include "actors/cluster/attributes/conditions.hpp"
#include "actors/cluster/failures/crash_loops.hpp"
#include "actors/cluster/fencing/left_over.hpp"
#include "actors/cluster/fencing/storage_access.hpp"
#include "actors/cluster/guests.hpp"
#include "actors/cluster/holdings.hpp"
#include "actors/cluster/ledger/new_lineage.hpp"
#include "actors/cluster/reports/record_text.hpp"
#include "actors/cluster/what_if.hpp"
#include "actors/console/inquiry/fencing/storage_view.hpp"
#include "actors/console/inquiry/published_findings.hpp"
#include "actors/console/inquiry/resources/instance_findings.hpp"
#include "actors/console/inquiry/resources/unmanaged_findings.hpp"
#include "actors/scheduler/native/place_cluster.hpp"
#include "actors/supervisor/survival/successor.hpp"
#include "agents/ocf/exit_codes.hpp"
#include "conf/timers.hpp"
#include "messages/findings/kinds.hpp"

#include <algorithm>
#include <array>
#include <map>
#include <set>

namespace troupe::console {

namespace weakness_view {

using cluster::failure_key;
using cluster::member_key;
using command::directive_kind;

// Its own word: its daemon was to leave.
bool own_standby(const cluster::directive_key& key, const cluster::directive& d) {
  return key.kind == directive_kind::standby && d.origin.kind == command::origin_kind::node_shutdown;
}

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
    add_unmanaged_findings(out_, s_);
    add_published_findings(out_, s_);
    add_instance_findings(out_, s_);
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
    if (!s_.all<failure_key>().empty()) kept_away();
  }

  void forecast(std::size_t work) {
    if (is_weakened()) next_losses(work);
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

  // --- what failures keep from a node ---

  void kept_away() {
    for (auto& [key, found] : s_.all<failure_key>()) {
      auto& f = found.value;
      auto* configured = cluster::standing_of(s_, key.resource);
      if (!is_joined(key.node) || !configured || f.count == 0) continue;
      auto* d = cluster::definition_of(s_, key.resource, configured->defined_at);
      auto threshold = d->failure_threshold, of_promoted = d->promotable ? d->promotable->failure_threshold : 0;
      auto report = [&, &at = key](finding_kind kind) {
        say({.kind = kind,
             .node = at.node,
             .resource = at.resource,
             .count = f.count,
             .exit_code = f.exit_code,
             .result = agents::ocf::exit_text(f.exit_code),
             .cause = shortened(cluster::failure_detail(f), max_noted)});
      };
      if (of_promoted > 0 && f.count >= of_promoted) report(finding_kind::promotion_banned);
      if (is_there(key)) continue;
      if (cannot_run(s_, key.resource, key.node))
        report(finding_kind::resource_cannot_run);
      else if (threshold > 0 && f.count >= threshold)
        report(finding_kind::failure_threshold_reached);
      else if (f.failed_starts > 0)
        report(finding_kind::node_avoided);
      else if (cluster::crash_penalty(s_, key, f) > 0)
        report(finding_kind::crashes_avoided);
    }
  }

  static bool cannot_run(const cluster::state& s, const resource_name& r, const node_name& node) {
    return supervisor::judge_successor(s, r, node, config::role::started) == supervisor::takeover::cannot_run;
  }

  // It runs there after all, or is to: what it waits for is told with it.
  [[nodiscard]] bool is_there(const failure_key& at) const {
    bool held = false;
    cluster::for_each_holder_of(s_, at.resource, [&](auto& key, auto&) { held = held || key.node == at.node; });
    auto* a = s_.find(cluster::assignment_key{at.resource});
    return held || (a && std::ranges::any_of(a->value.places, [&](auto& p) { return p.node == at.node; }));
  }

  // --- one more loss ---

  [[nodiscard]] bool is_weakened() const {
    auto& directives = s_.all<cluster::directive_key>();
    return !s_.all<failure_key>().empty() ||
           std::ranges::any_of(s_.config().value.nodes, [&](auto& n) { return !is_joined(n.name); }) ||
           std::ranges::any_of(directives, [](auto& d) { return own_standby(d.first, d.second.value); });
  }

  // As if its death were proved. A node that a late power-off may still hit only delays the failover, as in a plan.
  static void lose(cluster::transaction& t, const node_name& gone) {
    for (auto& n : t.now().config().value.nodes)
      if (t.now().now() < cluster::member_of(t.now(), n.name)->acts_from)
        t.update(member_key{n.name}, [](cluster::member& m) { m.acts_from = {}; });
    t.update(member_key{gone}, [&](cluster::member& m) { m.here = cluster::down{}; });
    cluster::for_each_holder_on(t.now(), gone, [&](const cluster::holder_key& key, const cluster::holder& h) {
      if (h.role == config::role::promoted) supervisor::suppose_election(t, key.resource);
    });
  }

  // As if all nodes were online, and nothing had ever failed.
  static void suppose_healthy(cluster::transaction& t) {
    auto& s = t.now();
    cluster::suppose_all_online(t);
    cluster::suppose_no_failures(t);
    cluster::suppose_no_lag(t);
    for (auto& [key, h] : std::map(s.all<cluster::holder_key>()))
      if (std::holds_alternative<cluster::stop_failed>(h.value.now))
        t.update(key, [](cluster::holder& now) { now.now = cluster::running{}; });
    for (auto& [key, d] : std::map(s.all<cluster::directive_key>()))
      if (own_standby(key, d.value)) t.erase(key);
    for (auto& r : s.config().value.resources) // what an agent would say once it runs there
      if (r.promotable)
        for (auto& n : s.config().value.nodes)
          if (!cluster::promotion_score(s, r.name, n.name))
            t.put(cluster::attribute_key{n.name, command::lifetime::reboot, promotion_attribute(r.name)}, {"1"});
  }

  // Where its agent refuses it place() sends it only for want of a better node: that is no place to go on.
  static config::role best_of(const cluster::state& s, const resource_name& r,
                              const std::vector<command::placement>& places) {
    auto best = config::role::stopped;
    for (auto& p : places)
      if (!cannot_run(s, r, p.node)) best = std::max(best, p.role);
    return best;
  }

  // What runs now, or is to, and would nowhere, or nowhere promoted.
  [[nodiscard]] std::set<resource_name> stopped_by(const cluster::state& then) const {
    std::set<resource_name> out;
    for (auto& item : scheduler::place_cluster(then).items) {
      auto* now = s_.find(cluster::assignment_key{item.resource});
      if (now && best_of(then, item.resource, item.places) < best_of(s_, item.resource, now->value.places))
        out.insert(item.resource);
    }
    return out;
  }

  [[nodiscard]] std::set<node_name> in_use() const {
    std::set<node_name> out;
    for (auto& [key, a] : s_.all<cluster::assignment_key>())
      for (auto& p : a.value.places)
        if (is_joined(p.node)) out.insert(p.node);
    return out;
  }

  void next_losses(std::size_t work) {
    auto& c = s_.config().value;
    auto each = std::max<std::size_t>(1, c.nodes.size() * c.resources.size());
    auto left = std::max<std::size_t>(1, work / each);
    auto copy = s_;
    for (auto& node : in_use()) {
      if (left-- == 0) return say({.kind = finding_kind::failover_check_incomplete});
      next_loss(copy, node);
    }
  }

  void next_loss(cluster::state& copy, const node_name& node) {
    std::set<resource_name> stopped, as_configured;
    {
      cluster::transaction what_if(copy, copy.index().next(), copy.now(), {}); // undone at its end
      lose(what_if, node);
      stopped = stopped_by(what_if.now());
    }
    if (stopped.empty()) return;
    {
      cluster::transaction what_if(copy, copy.index().next(), copy.now(), {});
      suppose_healthy(what_if);
      lose(what_if, node);
      as_configured = stopped_by(what_if.now());
    }
    std::vector<resource_name> names;
    for (auto& r : stopped)
      if (!as_configured.contains(r)) names.push_back(r);
    if (names.empty()) return;
    say({.kind = finding_kind::no_failover_node, .node = node, .resource = names[0], .resources = names});
  }

  cluster_status& out_;
  const cluster::state& s_;
  stamp now_;
};

} // namespace weakness_view

void add_weaknesses(cluster_status& out, const cluster::state& s, stamp now) {
  weakness_view::finder(out, s, now).find();
}

void add_next_losses(cluster_status& out, const cluster::state& s, stamp now, std::size_t work) {
  weakness_view::finder(out, s, now).forecast(work);
}

} // namespace troupe::console
