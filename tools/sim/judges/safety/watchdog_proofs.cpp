#include "actors/cluster/holdings.hpp"
#include "tools/sim/judges/judges.hpp"
#include "tools/sim/judges/log_observer.hpp"
#include "tools/sim/machines/sim_watchdog.hpp"

#include <fmt/format.h>

namespace troupe::sim {

namespace {

// The cluster cannot know whether a node has just died, so this holds for every stop.
class stop_proof_observer final : public log_observer {
  void fact(instant at, const command::command& what, const cluster::state& after) override {
    const auto* act = std::get_if<command::act>(&what.what);
    auto before = std::exchange(covered_, {});
    for (const auto& [key, lease] : after.all<cluster::lease_key>())
      if (covers_all(after, key.node)) covered_.insert(key.node);
    if (act == nullptr || act->action != config::action::stop || act->migrate_to || !before.contains(act->at.node))
      return;
    count_case();
    if (!covered_.contains(act->at.node))
      report(at, "I8",
             fmt::format("the stop of {} voids the watchdog proof of {}", act->at.resource.text, act->at.node.text));
  }

  static bool covers_all(const cluster::state& s, const node_name& node) {
    std::size_t guarded = 0;
    cluster::for_each_holder_on(s, node, [&](const cluster::holder_key& key, const cluster::holder& h) {
      const auto* d = cluster::definition_of(s, key.resource, h.definition);
      if (d != nullptr && d->accepts.contains(config::proof_kind::watchdog)) ++guarded;
    });
    return cluster::leased_by(s, node).size() == guarded;
  }

  std::set<node_name> covered_;
};

class survivor_observer final : public log_observer {
  // A node that has read the election needs one lease command to withdraw its lease. One more may be under way.
  void fact(instant, const command::command& what, const cluster::state& after) override {
    const auto& voters = after.constitution().voters;
    if (voters.size() != 2) return leases_.clear();
    if (const auto* join = std::get_if<command::node_joined>(&what.what)) leases_.erase(machine_of(join->node));
    const auto* lease = std::get_if<command::lease>(&what.what);
    if (lease != nullptr && std::ranges::count(voters, lease->node, &voter::node) > 0)
      ++leases_[machine_of(lease->node)];
  }

  void see(const truth_event& event) override {
    auto survives = [&](const auto& l) { return l.first != event.machine && l.second > 0; };
    if ((event.kind == truth_kind::daemon_down || event.kind == truth_kind::paused) &&
        std::ranges::any_of(leases_, survives))
      count_case();
    if (event.kind == truth_kind::daemon_down || event.kind == truth_kind::paused) leases_.erase(event.machine);
    if (event.kind == truth_kind::power_off && event.cause == truth_cause::watchdog && leases_[event.machine] > 2)
      report(event.at, "I9",
             fmt::format("n{} is reset by its watchdog, although it is one of two voters and its daemon runs",
                         event.machine.value + 1));
  }

  std::map<machine_index, std::size_t> leases_; // since the node became one of two voters
};

} // namespace

std::unique_ptr<observer> stop_keeps_watchdog_proof() {
  return std::make_unique<stop_proof_observer>();
}

std::unique_ptr<observer> survivor_is_not_reset() {
  return std::make_unique<survivor_observer>();
}

} // namespace troupe::sim
