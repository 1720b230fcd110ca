// I8: an address fails over within its lease, whatever the fence devices do, and its former holder can hold it again.
//
// serving.cpp judges every outage, with a limit that allows for fencing. The limit here is short, and applies only if
// the holder is plainly gone and nothing else is wrong.
#include "tools/sim/judges/addresses/address_rules.hpp"
#include "tools/sim/judges/user/delays.hpp"
#include "tools/sim/judges/user/user_judges.hpp"
#include "tools/sim/trace.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace troupe::sim {

namespace address_failover_judge {

using namespace std::chrono_literals;

constexpr duration settles_within = 15s; // after a change of the configuration or of the network

class takeover_observer final : public user_judge {
public:
  using user_judge::user_judge;

  void see(const truth_event& event) override {
    if (event.kind != truth_kind::service_started || !is_address(world_, event.slice)) return;
    last_holder_[event.slice] = name_of(event.machine);
    down_since_.erase(event.slice);
  }

  void each_second(instant at) override {
    auto before = std::exchange(down_since_, {});
    for (const auto& [resource, holder] : last_holder_) {
      if (!is_address(world_, resource) || serving_count(world_, {resource}) > 0 || !is_only_fault(holder) ||
          !can_move(resource, holder))
        continue;
      count_case();
      const auto since = down_since_[resource] = before.try_emplace(resource, at).first->second;
      // One `tolerate` for the lease, and one for an election.
      if (at <= since + 2 * world_.config().tolerate + 1s) continue;
      report(
          at, "I8",
          fmt::format("the address {} is down since {}, and has not left {}", resource, show_time(since), holder.text));
      down_since_.erase(resource);
    }
  }

private:
  [[nodiscard]] bool is_only_fault(const node_name& holder) const {
    const auto& health = world_.health();
    const auto& quorum = world_.quorum();
    const auto now = world_.now();
    const bool is_silent = !health.has_daemon(holder) || health.is_paused(holder);
    auto is_well_without_it = [&](const config::node& n) {
      return n.name == holder || (quorum.contains(n.name) && world_.log().is<cluster::joined>(n.name) &&
                                  !is_gated(world_, n.name) && (is_silent || health.is_cut(holder, n.name, now)));
    };
    return quorum.exists() && !quorum.is_half() && !quorum.may_wait() && !quorum.contains(holder) &&
           configured_since() + settles_within <= now && !health.had<faults::network_fails>(now - settles_within) &&
           world_.log().all<cluster::directive_key>().empty() &&
           std::ranges::all_of(world_.config().nodes, is_well_without_it);
  }

  [[nodiscard]] bool can_move(const std::string& resource, const node_name& holder) const {
    const auto& log = world_.log();
    const auto& related = world_.relations(resource).waits_for;
    auto needs_fencing = [&](const auto& h) {
      return h.first.node == holder && related.contains(h.first.resource.text) &&
             !lease_can_expire(world_, h.first.resource.text, holder);
    };
    auto has_failed = [&](const auto& f) { return related.contains(f.first.resource.text); };
    auto is_busy = [&](const node_name& node) { return is_at_operation_limit(world_, node); };
    const auto hosts = hosts_for(world_, {resource});
    return std::ranges::all_of(related, [&](const auto& r) { return is_address(world_, r); }) && !hosts.empty() &&
           is_wanted(world_, {resource}) && !is_blocked(world_, resource) &&
           log.all<cluster::inventory_key>().empty() &&
           std::ranges::none_of(log.all<cluster::holder_key>(), needs_fencing) &&
           std::ranges::none_of(log.all<cluster::failure_key>(), has_failed) && std::ranges::none_of(hosts, is_busy);
  }

  std::map<std::string, node_name> last_holder_;
  std::map<std::string, instant> down_since_;
};

// A healthy node rejoins without a fence device, and confirms the expiry of its lease.
class return_observer final : public user_judge {
public:
  using user_judge::user_judge;

  void each_second(instant at) override {
    auto before = std::exchange(waits_, {});
    if (world_.quorum().is_half()) return;
    for (const auto& n : world_.config().nodes) {
      const auto duty = duty_of(n.name);
      if (duty.empty() || !world_.quorum().contains(n.name)) continue;
      auto& clock = waits_.insert(*before.try_emplace(n.name, at).first).first->second;
      if (clock.count(world_))
        report(at, "I8", fmt::format("{} is healthy, and has not {} {}", n.name.text, duty, clock.text()));
    }
  }

private:
  // A correct cluster is done before the node counts as healthy.
  void fact(instant, const command::command& what, const cluster::state&) override {
    const auto* r = std::get_if<command::address_report>(&what.what);
    if (r != nullptr && std::holds_alternative<address::lease_confirmed>(r->what)) count_case();
  }

  // Empty: none.
  [[nodiscard]] std::string_view duty_of(const node_name& node) const {
    const auto* lease = world_.log().find(cluster::address_lease_key{node});
    if (lease == nullptr || !lease->expired) return {};
    if (world_.log().is<cluster::joined>(node)) return "confirmed the expiry of its lease";
    return world_.config().fencing == config::fencing_policy::none && world_.log().is<cluster::lost>(node) ? "rejoined"
                                                                                                           : "";
  }

  std::map<node_name, outage_clock> waits_;
};

} // namespace address_failover_judge

std::unique_ptr<observer> addresses_fail_over(const situation& w) {
  return std::make_unique<address_failover_judge::takeover_observer>(w);
}

std::unique_ptr<observer> lost_holders_return(const situation& w) {
  return std::make_unique<address_failover_judge::return_observer>(w);
}

} // namespace troupe::sim
