// I9: the gate of a healthy holder never closes while a majority of the voters is healthy, whatever happens to the
// other nodes. In a pair it never closes. A disk that pauses for a second counts as healthy. In maintenance, an address
// is served even without a daemon.
#include "messages/config/node_kinds.hpp"
#include "tools/sim/judges/addresses/address_rules.hpp"
#include "tools/sim/judges/user/demand.hpp"
#include "tools/sim/judges/user/user_judges.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace troupe::sim {

namespace address_gap_judge {

using namespace std::chrono_literals;

constexpr duration disk_pause = 1s;
constexpr duration directive_arrives_within = 2s; // on a healthy node

class renewal_observer final : public user_judge {
public:
  using user_judge::user_judge;

  void begins(const scenario& s) override { health_.begins(s); }
  void logged(const log_line& line) override { health_.logged(line); }
  void struck(instant at, const fault& f) override {
    const bool is_brief = f.lasts != duration{} && f.lasts <= disk_pause;
    if (!is_brief || !std::holds_alternative<faults::disk_hangs>(f.what)) health_.struck(at, f);
  }

  void see(const truth_event& event) override {
    const auto node = name_of(event.machine);
    health_.see(event);
    if (event.kind == truth_kind::daemon_down) joined_at_.erase(node);
    if (event.cause != truth_cause::gate_closed || !can_renew(node)) return;
    report(event.at, "I9",
           fmt::format("the address {} has a gap on {}, although that node and a majority of the voters are healthy",
                       event.slice, node.text));
  }

  void each_second(instant at) override {
    auto has_fault = [&](const config::node& n) { return !world_.health().machine_ok(n.name, at - 1s); };
    if (std::ranges::none_of(world_.config().nodes, has_fault)) return;
    for (const auto& [key, lease] : world_.log().all<cluster::address_lease_key>())
      if (can_renew(key.node)) count_case();
  }

private:
  void fact(instant at, const command::command& what, const cluster::state&) override {
    if (const auto* join = std::get_if<command::node_joined>(&what.what)) joined_at_[join->node] = at;
    std::erase_if(joined_at_, [&](const auto& each) { return !world_.log().is<cluster::joined>(each.first); });
  }

  [[nodiscard]] bool is_healthy(const node_name& node, instant since) const {
    const auto joined = joined_at_.find(node);
    return joined != joined_at_.end() && joined->second <= since && health_.machine_ok(node, since);
  }

  [[nodiscard]] bool has_majority(const node_name& holder, const nodes& voters, instant since) const {
    nodes side{holder};
    for (const auto& voter : voters) {
      auto reaches = [&](const node_name& other) { return health_.link_ok(voter, other, since); };
      if (is_healthy(voter, since) && std::ranges::all_of(side, reaches)) side.push_back(voter);
    }
    // After the removal of a third node, the holder uses its former terms until it has heard of the new ones.
    const auto is_node = [&](const node_name& voter) { return config::find_node(world_.config(), voter) != nullptr; };
    return 2 * (side.size() - 1) > voters.size() || (is_pair(world_.config()) && std::ranges::all_of(voters, is_node));
  }

  // Datagrams move to a second network only after half a lease, so the failure of one network may cost a gap.
  [[nodiscard]] bool can_renew(const node_name& holder) const {
    const auto since = world_.now() - 5s - 4 * world_.config().tolerate;
    const auto* lease = world_.log().find(cluster::address_lease_key{holder});
    auto drops_datagrams = [](const faults::network_fails& f) { return !f.only_tcp; };
    return lease != nullptr && is_healthy(holder, since) &&
           !health_.had<faults::network_fails>(since, drops_datagrams) &&
           std::ranges::all_of(lease->terms,
                               [&](const auto& terms) { return has_majority(holder, terms.voters, since); });
  }

  world_health health_;                    // without brief pauses of disks
  std::map<node_name, instant> joined_at_; // of the running daemon, while the log has it as online
};

class maintenance_gap_observer final : public user_judge {
public:
  using user_judge::user_judge;

  // Such a node may have an older log, or may have been taken for dead.
  void logged(const log_line& line) override {
    if (begins_self_stop(line.signal.kind) || line.signal.kind == env::log_kind::journal_discarded)
      may_remove_.insert(name_of(line.machine));
    if (line.signal.kind == env::log_kind::joined) may_remove_.erase(name_of(line.machine));
  }

  void see(const truth_event& event) override {
    if (event.kind != truth_kind::service_stopped) return;
    const auto node = name_of(event.machine);
    const auto was = pinned_.extract({event.slice, node});
    const bool is_from_outside = event.cause == truth_cause::power_off || event.cause == truth_cause::address_removed;
    if (!was || !was.mapped().is_known || is_from_outside) return;
    if (event.cause != truth_cause::gate_closed && may_remove_.contains(node)) return;
    report(event.at, "I9",
           fmt::format("the address {} is in maintenance, and has a gap on {}", event.slice, node.text));
  }

  void each_second(instant at) override {
    for (const auto& r : world_.config().resources) {
      if (!config::is_address(r)) continue;
      for (const auto& [node, instance] : world_.instances(r.name.text))
        if (is_pinned_on(r.name.text, node)) follow({r.name.text, node}, at);
    }
  }

private:
  using place = std::pair<std::string, node_name>;
  struct pinning {
    instant since;
    bool is_known = false; // to the holder
  };

  void follow(const place& where, instant at) {
    auto& p = pinned_.try_emplace(where, pinning{at}).first->second;
    const auto& node = where.second;
    const bool reads_log =
        world_.quorum().contains(node) && !world_.quorum().is_half() && world_.log().is<cluster::joined>(node);
    if (!reads_log) p.since = at;
    p.is_known = p.is_known || p.since + directive_arrives_within <= at;
    if (p.is_known && !world_.health().has_daemon(node)) count_case();
  }

  void fact(instant, const command::command&, const cluster::state&) override {
    std::erase_if(pinned_, [&](const auto& each) { return !is_pinned_on(each.first.first, each.first.second); });
  }

  // An action from before the maintenance goes on.
  [[nodiscard]] bool is_pinned_on(const std::string& resource, const node_name& node) const {
    const auto* member = world_.log().find(cluster::member_key{node});
    if (member == nullptr || !is_address(world_, resource) || !is_left_alone(world_, resource, node)) return false;
    const auto* held = world_.log().find(cluster::holder_key{resource_name{resource}, 0, node, member->boot});
    return held != nullptr && !held->open;
  }

  std::map<place, pinning> pinned_;
  std::set<node_name> may_remove_;
};

} // namespace address_gap_judge

std::unique_ptr<observer> addresses_have_no_gaps(const situation& w) {
  return std::make_unique<address_gap_judge::renewal_observer>(w);
}

std::unique_ptr<observer> addresses_survive_maintenance(const situation& w) {
  return std::make_unique<address_gap_judge::maintenance_gap_observer>(w);
}

} // namespace troupe::sim
