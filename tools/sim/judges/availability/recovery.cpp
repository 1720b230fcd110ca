// I7: after the faults all nodes have joined, nothing is open or still moving, and no resource runs too often or with old
// parameters. user/serving.cpp checks that everything runs. A node that was down late, or a slow agent, extends the run.
#include "actors/cluster/failures/lost_starts.hpp"
#include "messages/config/storage_fencing.hpp"
#include "tools/sim/judges/judges.hpp"
#include "tools/sim/judges/log_observer.hpp"
#include "tools/sim/judges/restraints.hpp"
#include "tools/sim/machines/process_table.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <deque>
#include <map>
#include <set>

namespace troupe::sim {

namespace {

constexpr duration still_for = std::chrono::seconds{8}; // at the end
constexpr duration long_act = std::chrono::seconds{2};
constexpr duration settling = std::chrono::seconds{20}; // from a daemon's start until all is where it belongs

class recovery_observer final : public log_observer {
public:
  void begins(const scenario& s) override {
    keeps_state_from_ = instant{s.faults_for + std::min<duration>(s.quiet_for - std::chrono::seconds{15}, {})};
  }

  void see(const truth_event& event) override {
    if (event.kind == truth_kind::power_off) {
      down_.insert(event.machine);
      std::erase_if(acts_, [&](auto& a) { return a.first.first == event.machine; });
    }
    if (event.kind == truth_kind::daemon_up) {
      down_.erase(event.machine);
      last_up_ = event.at;
    }
    if (event.kind == truth_kind::service_started || event.kind == truth_kind::reloaded)
      runs_[event.slice][event.machine] =
          event.cause == truth_cause::system_start ? std::nullopt : std::optional(event.detail);
    if (event.kind == truth_kind::service_stopped) runs_[event.slice].erase(event.machine);
  }

  void operation(const operation_event& op) override {
    if (op.action == checks && op.status.value_or(0) != 0) long_ended_ = op.at; // a start may wait for it
    // What a lone node stops is looked for when that is over, and nothing is done on a node while an `off` for it goes
    // on [K7].
    bool of_an_act = act_number(op) || op.scope.ends_with("-stop"); // the one after migrate_to
    if (!of_an_act && !op.scope.starts_with("alone-") && op.action != "off") return;
    std::pair key{op.machine, op.slice + "/" + op.scope};
    if (op.began()) return void(acts_[key] = op.at);
    auto began = acts_.find(key);
    if (began == acts_.end()) return;
    if (op.at - began->second >= long_act) long_ended_ = op.at;
    acts_.erase(began);
  }

  [[nodiscard]] bool settled(instant end) const override {
    bool at_work = std::ranges::any_of(acts_, [&](auto& a) { return a.second + long_act <= end; });
    return down_.empty() && last_up_ + settling <= end && !at_work && long_ended_ + 2 * still_for <= end &&
           !shutdown_may_wait(end);
  }

  void at_end(instant end) override {
    if (!last_) return report(end, "I7", "no cluster has formed");
    count_case();
    if (last_->find(cluster::directive_key{command::directive_kind::shutdown}))
      return report(end, "I7", "the cluster shutdown is not complete");
    judge_members(end);
    judge_services(end);
    auto restless = std::ranges::count_if(moves_, [&](instant at) { return at + still_for > end; });
    if (restless > 0)
      report(end, "I7",
             fmt::format("{} acts and assignments in the last {}: the cluster does not come to rest", restless,
                         show(still_for)));
  }

private:
  // A shutdown waits five minutes for the stop of an instance that only fencing can release (docs/reference/requests.md).
  [[nodiscard]] bool shutdown_may_wait(instant end) const {
    if (!last_ || !last_->find(cluster::directive_key{command::directive_kind::shutdown})) return false;
    const auto is_blocked = [&](const auto& held) {
      return held.first.boot != last_->find(cluster::member_key{held.first.node})->value.boot;
    };
    return std::ranges::any_of(last_->all<cluster::holder_key>(), is_blocked) &&
           end < std::max(long_ended_, last_up_) + std::chrono::minutes{5} + settling;
  }

  void fact(instant at, const command::command& what, const cluster::state& after) override {
    if (configured_since() == at && configuration()->on_removal == config::removal_policy::release)
      for (auto& [slice, on] : runs_) {
        if (configured_resource(*configuration(), slice)) continue;
        released_.insert(slice);
        for (auto& [machine, with] : on) with.reset(); // if it is added again, it is adopted as it is
      }
    bool moves =
        std::holds_alternative<command::act>(what.what) || std::holds_alternative<command::assigned>(what.what);
    if (auto* act = std::get_if<command::act>(&what.what); act && cluster::lost_start_pause(after, act->at, act->action))
      long_ended_ = at; // it had to wait for its pause
    if (moves) moves_.push_back(at);
    while (!moves_.empty() && moves_.front() + still_for <= at) moves_.pop_front();
    if (at > keeps_state_from_) last_ = after; // operators ask all the time
  }

  void judge_members(instant end) {
    std::vector<node_name> voters;
    for (auto& v : last_->constitution().voters) voters.push_back(v.node);
    if (voters != config::electors(last_->config().value)) report(end, "I7", "others vote than should");
    for (auto& n : last_->config().value.nodes) {
      auto* m = last_->find(cluster::member_key{n.name});
      if (!m || !std::holds_alternative<cluster::joined>(m->value.here))
        report(end, "I7", fmt::format("{} has not joined", n.name.text));
    }
    for (auto& [key, found] : last_->all<cluster::inventory_key>())
      report(end, "I7", fmt::format("{} has not looked for {}", key.node.text, found.value.pending.front().text));
    for (auto& [key, found] : last_->all<cluster::attempt_key>())
      if (found.value.ended == cluster::attempt::end::open)
        report(end, "I7", fmt::format("a fence attempt on {} is open", key.target.text));
    for (auto& [key, found] : last_->all<cluster::holder_key>())
      if (found.value.open && !needs_manual_fencing(key))
        report(end, "I7", fmt::format("an act of {} on {} is open", key.resource.text, key.node.text));
    for (auto& [key, found] : last_->all<cluster::directive_key>())
      report(end, "I7", fmt::format("a directive about '{}' could not be lifted", key.subject));
  }

  // The resource does not accept a reboot as a proof, and the cluster may not power-cycle the node.
  [[nodiscard]] bool needs_manual_fencing(const cluster::holder_key& key) const {
    auto& c = last_->config().value;
    auto* r = configured_resource(c, key.resource.text);
    auto* m = last_->find(cluster::member_key{key.node});
    if (!r || !m || key.boot == m->value.boot || r->accepts.contains(config::proof_kind::reboot)) return false;
    // It runs a workload that the cluster cannot drain, so it is power-cycled only on request.
    if (auto* n = config::find_node(c, key.node); n && n->is_always_fenced()) return true;
    auto& voters = last_->constitution().voters;
    return c.devices.empty() || (voters.size() <= 2 && std::ranges::count(voters, key.node, &voter::node) != 0) ||
           std::ranges::any_of(c.devices, [&](auto& d) { return !d.reboot && config::switches_power_of(d, key.node); });
  }

  void judge_services(instant end) {
    auto& c = last_->config().value;
    for (auto& r : c.resources) {
      auto& on = runs_[r.name.text];
      if (r.target == config::role::stopped && !on.empty()) report(end, "I7", r.name.text + " has not stopped");
      const auto parameters = parameter_text(r.params);
      for (auto& [m, with] : on)
        if (with && *with != parameters)
          report(end, "I7",
                 fmt::format("{} runs on n{} with {} instead of {}", r.name.text, m.value + 1, *with, parameters));
    }
    for (auto& [slice, on] : runs_)
      if (!on.empty() && !released_.contains(slice) && !configured_resource(c, slice))
        report(end, "I7", fmt::format("{} was removed from the configuration and runs on", slice));
  }

  instant keeps_state_from_{};
  std::deque<instant> moves_; // of the last still_for
  std::map<std::pair<machine_index, std::string>, instant> acts_; // that are under way
  instant long_ended_{};
  std::set<machine_index> down_;
  std::set<std::string> released_; // by on-removal
  instant last_up_{};
  std::optional<cluster::state> last_;
  std::map<std::string, std::map<machine_index, std::optional<std::string>>> runs_; // with which parameters, if known
};

} // namespace

std::unique_ptr<observer> recovery() {
  return std::make_unique<recovery_observer>();
}

} // namespace troupe::sim
