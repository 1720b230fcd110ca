// The rules of a plain pair whose nodes are apart, for addresses with `pair-failover`. A group acts as one address.
//
// I8: if nobody serves an address, a node that is allowed and fit does so `tolerate` + 1 s after it has lost its peer.
// The wait begins again when its daemon starts or resumes, and a new daemon on the second node by name waits twice as
// long. If the node becomes allowed or fit later, or something answers ARP until later, as a frozen daemon's machine
// does, it has 1 s for its next request and half of `tolerate` for three unanswered ones.
//
// I9: a node that serves an address keeps serving, unless its peer serves it too. It stops when it is not fit.
#include "actors/address/timing.hpp"
#include "tools/sim/judges/addresses/address_rules.hpp"
#include "tools/sim/judges/addresses/pair_rules.hpp"
#include "tools/sim/judges/user/demand.hpp"
#include "tools/sim/judges/user/user_judges.hpp"
#include "tools/sim/trace.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace troupe::sim {

namespace pair_judge {

using namespace std::chrono_literals;

constexpr duration reaction_time = 1s;

// What each node knows, and since when it has been without its peer.
class pair_observer : public user_judge {
public:
  using user_judge::user_judge;

  void see(const truth_event& event) override {
    if (event.kind > truth_kind::resumed) return;
    auto& n = nodes_[name_of(event.machine)];
    if (event.kind == truth_kind::daemon_up) n.started = event.at, n.is_new = true, n.leaves = false;
    const bool was_awake = std::exchange(n.is_awake, is_awake(name_of(event.machine)));
    if (was_awake != n.is_awake) n.since = event.at;
  }

  void struck(instant, const fault& f) override {
    if (const auto* daemon = std::get_if<faults::daemon_leaves>(&f.what)) nodes_[daemon->node].leaves = true;
    if (const auto* machine = std::get_if<faults::machine_shutdown>(&f.what)) nodes_[machine->node].leaves = true;
  }

protected:
  struct node_state {
    bool is_awake = false; // its daemon runs
    instant since{}, started{};
    bool is_new = true; // its daemon has not been in contact with the peer
    bool leaves = false;
    log_index read;
    instant informed_since{};
  };

  // It runs, stays, and has applied all requests.
  [[nodiscard]] bool can_decide(const node_name& node) {
    const auto& n = nodes_[node];
    return n.is_awake && !n.leaves && n.read >= rules_changed_at_ && world_.health().machine_ok(node, world_.now());
  }

  // Unset: the nodes are in contact, or a link has failed only in one direction.
  [[nodiscard]] std::optional<instant> alone_since(const node_name& node) {
    const auto& peer = nodes_[peer_of(world_, node)];
    auto since = peer.is_awake ? std::nullopt : std::optional(peer.since);
    for (const auto& p : world_.health().periods())
      if (const auto* cut = std::get_if<faults::partition>(&p.what);
          cut != nullptr && !cut->one_way && p.until > world_.now())
        since = std::min(since.value_or(p.from), p.from);
    return since;
  }

  [[nodiscard]] std::vector<const config::resource*> set_of(const std::string& resource) const {
    std::vector<const config::resource*> all;
    for (const auto& name : world_.relations(resource).tied)
      if (fails_over_in_pair(world_, name)) all.push_back(world_.log().resource(name));
    return all;
  }

  [[nodiscard]] bool is_allowed(const std::string& resource, const node_name& node) const {
    return std::ranges::all_of(set_of(resource), [&](const config::resource* r) {
      return is_allowed_in_pair(world_, r->name.text, node) && world_.health().agent_ok(r->name.text, node, {});
    });
  }

  [[nodiscard]] instant fit_from(const std::string& resource, const node_name& node) const {
    instant from{};
    for (const auto* r : set_of(resource)) from = std::max(from, known_fit_from(world_, *r, node));
    return from;
  }

  // The peer's daemon may have used an earlier value.
  [[nodiscard]] duration lease_time() const { return address::grant_time(longest_tolerate_); }

  std::map<node_name, node_state> nodes_;

private:
  [[nodiscard]] bool is_awake(const node_name& node) const {
    return world_.health().has_daemon(node) && !world_.health().is_paused(node);
  }

  void reached(machine_index who, log_index index) override {
    auto& n = nodes_[name_of(who)];
    if (std::exchange(n.read, index) < rules_changed_at_) n.informed_since = world_.now();
  }

  void fact(instant at, const command::command&, const cluster::state&) override {
    longest_tolerate_ = std::max(longest_tolerate_, world_.config().tolerate);
    std::set<std::pair<std::string, node_name>> allowed;
    for (const auto* r : pair_addresses(world_))
      for (const auto& n : world_.config().nodes)
        if (is_allowed_in_pair(world_, r->name.text, n.name)) allowed.emplace(r->name.text, n.name);
    if (std::exchange(allowed_, allowed) == allowed && configured_since() != at) return;
    rules_changed_at_ = newest();
    for (auto& [name, n] : nodes_) n.informed_since = at;
  }

  std::set<std::pair<std::string, node_name>> allowed_;
  log_index rules_changed_at_;
  duration longest_tolerate_{};
};

class takeover_observer final : public pair_observer {
public:
  using pair_observer::pair_observer;

  void see(const truth_event& event) override {
    pair_observer::see(event);
    if (!fails_over_in_pair(world_, event.slice)) return;
    if (event.kind == truth_kind::service_started && world_.instances(event.slice).size() == 1)
      judge(event.slice, name_of(event.machine));
    if (event.kind != truth_kind::service_stopped) return;
    for (const auto* r : set_of(event.slice)) stopped_at_[r->name.text] = event.at;
  }

  void each_second(instant at) override {
    for (auto& [name, n] : nodes_) n.is_new = n.is_new && !are_in_contact_since(at - reaction_time);
    for (const auto* r : pair_addresses(world_))
      for (const auto& n : world_.config().nodes)
        if (world_.find(r->name.text, n.name) == nullptr) judge(r->name.text, n.name);
  }

private:
  void judge(const std::string& resource, const node_name& node) {
    const auto alone = alone_since(node);
    if (!alone || !can_decide(node) || !is_allowed(resource, node) || is_served_by_peer(resource, node)) return;
    count_case();
    const auto due = may_begin_at(resource, node, *alone) + reaction_time;
    if (world_.now() <= due) return;
    report(world_.now(), "I8",
           fmt::format("{} is allowed and fit, and has not taken the address {} over by {}", node.text, resource,
                       show_time(due)));
  }

  [[nodiscard]] bool are_in_contact_since(instant since) const {
    const auto& all = world_.config().nodes;
    return all.size() == 2 && world_.health().link_ok(all[0].name, all[1].name, since) &&
           std::ranges::all_of(all, [&](const auto& n) { return world_.health().machine_ok(n.name, since); });
  }

  [[nodiscard]] bool is_served_by_peer(const std::string& resource, const node_name& node) const {
    const auto& peer = peer_of(world_, node);
    return !is_suspended(world_, peer, world_.now()) && std::ranges::any_of(set_of(resource), [&](const auto* r) {
      return world_.find(r->name.text, peer) != nullptr;
    });
  }

  [[nodiscard]] instant may_begin_at(const std::string& resource, const node_name& node, instant alone) {
    const auto& n = nodes_[node];
    const bool waits_twice = n.is_new && node > peer_of(world_, node);
    const auto wait = lease_time() + lease_time() / 100; // its clock may be slow
    auto asks_from = std::max({stopped_at_[resource], n.informed_since, fit_from(resource, node)});
    const auto from = std::max({std::max(alone, n.since) + wait, n.started + (waits_twice ? 2 : 1) * wait, asks_from});
    if (world_.log().resource(resource)->ignore_arp) return from;
    for (const auto& p : world_.health().periods())
      if (std::holds_alternative<faults::addresses_duplicated>(p.what)) asks_from = std::max(asks_from, p.until);
    return std::max(from, asks_from + lease_time() / 2);
  }

  std::map<std::string, instant> stopped_at_; // of any address of its set
};

class serving_observer final : public pair_observer {
public:
  using pair_observer::pair_observer;

  void see(const truth_event& event) override {
    pair_observer::see(event);
    if (event.kind != truth_kind::service_stopped || !fails_over_in_pair(world_, event.slice)) return;
    const auto node = name_of(event.machine);
    for (const auto* r : set_of(event.slice)) stopped_at_[{r->name.text, node}] = event.at;
    // While the nodes are together, the log may move the address.
    const bool is_by_log = event.cause != truth_cause::gate_closed && !is_long_apart(node);
    if (event.cause == truth_cause::address_removed || is_by_log || !must_keep(event.slice, node)) return;
    report(event.at, "I9",
           fmt::format("{} stops serving the address {}, although it is allowed, fit and the only holder", node.text,
                       event.slice));
  }

  void each_second(instant at) override {
    auto before = std::exchange(unfit_, {});
    for (const auto* r : pair_addresses(world_))
      for (const auto& each : world_.instances(r->name.text)) {
        const auto& node = each.first;
        const auto is_unfit = [&](const config::resource* member) { return is_known_unfit(world_, *member, node); };
        if (!is_long_apart(node) || !can_decide(node) || !is_allowed(r->name.text, node)) continue;
        count_case();
        if (std::ranges::none_of(set_of(r->name.text), is_unfit)) continue;
        if (before.contains(*unfit_.emplace(r->name.text, node).first))
          report(at, "I9", fmt::format("{} is apart and unfit, and still serves {}", node.text, r->name.text));
      }
  }

private:
  [[nodiscard]] bool is_long_apart(const node_name& node) {
    const auto alone = alone_since(node);
    return alone && std::max(*alone, nodes_[node].since) + lease_time() + reaction_time <= world_.now();
  }

  [[nodiscard]] bool must_keep(const std::string& resource, const node_name& node) {
    const auto& peer = peer_of(world_, node);
    const auto since = world_.now() - lease_time() - reaction_time;
    const auto is_contested = [&](const config::resource* r) {
      return world_.find(r->name.text, peer) != nullptr || stopped_at_[{r->name.text, peer}] >= since;
    };
    return can_decide(node) &&
           std::max({nodes_[node].since, nodes_[node].informed_since, fit_from(resource, node)}) < since &&
           is_allowed(resource, node) && std::ranges::none_of(set_of(resource), is_contested);
  }

  using place = std::pair<std::string, node_name>;
  std::map<place, instant> stopped_at_; // of any address of its set
  std::set<place> unfit_;               // a second ago
};

} // namespace pair_judge

std::unique_ptr<observer> pair_takes_over(const situation& w) {
  return std::make_unique<pair_judge::takeover_observer>(w);
}

std::unique_ptr<observer> pair_keeps_serving(const situation& w) {
  return std::make_unique<pair_judge::serving_observer>(w);
}

} // namespace troupe::sim
