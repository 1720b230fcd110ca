// I14: a machine that goes down alone during a start has a failed start in the log. After two such failures, the next
// start waits.
#include "actors/cluster/holdings.hpp"
#include "tools/sim/judges/restraints.hpp"
#include "tools/sim/judges/weather_observer.hpp"

#include <fmt/format.h>

#include <map>

namespace troupe::sim {

namespace lost_start_judge {

constexpr duration others_well_for = std::chrono::seconds{30}; // before the start
constexpr std::chrono::seconds least_pause{30};

class loss_observer final : public weather_observer {
  struct open_start {
    instant since;
    bool may_be_fenced = false;
    bool crashed = false;
  };

  void happened(const truth_event& event) override {
    if (event.kind != truth_kind::power_off) return;
    for (auto& [key, start] : starts_)
      if (key.node == name_of(event.machine) && !start.may_be_fenced) start.crashed = true;
  }

  void fact(instant at, const command::command& what, const cluster::state& after) override {
    const auto* act = std::get_if<command::act>(&what.what);
    if (act != nullptr && act->action == config::action::start) {
      starts_[{act->at.resource, act->at.ordinal, act->at.node, cluster::member_of(after, act->at.node)->boot}] = {at};
      if (act->debug == command::debug_mode::none) judge_pause(at, act->at, after);
    }
    const bool is_proof = std::holds_alternative<command::fence_proof>(what.what) ||
                          std::holds_alternative<command::node_joined>(what.what);
    std::erase_if(starts_, [&](const auto& each) {
      const auto* h = after.find(each.first);
      if (h == nullptr && is_proof && each.second.crashed) judge_loss(at, each.first, each.second.since, after);
      return h == nullptr || !h->value.open;
    });
    for (auto& [key, start] : starts_) {
      const auto* attempt = after.find(cluster::attempt_key{key.node});
      start.may_be_fenced = start.may_be_fenced || (attempt != nullptr && attempt->value.boot == key.boot);
      if (start.may_be_fenced && cluster::acting_session(after, key.node)) start.crashed = false;
    }
  }

  void judge_loss(instant at, const cluster::holder_key& key, instant since, const cluster::state& s) {
    const auto span = at - since + others_well_for;
    if (in_standby(s, key.node) || cluster::standing_of(s, key.resource) == nullptr ||
        !outside().others_well(machine_of(key.node), at, span) || !outside().network_calm(at, span) ||
        !outside().disks_calm(at, span))
      return;
    count_case();
    const auto* failure = s.find(cluster::failure_key{key.resource, key.node});
    if (failure == nullptr || failure->value.lost_starts == 0)
      report(
          at, "I14",
          fmt::format("{} went down while it started {}, and no failure is counted", key.node.text, key.resource.text));
  }

  void judge_pause(instant at, const command::cell& start, const cluster::state& s) {
    std::uint32_t losses = 0;
    stamp last{};
    for (const auto& [key, f] : s.all<cluster::failure_key>()) {
      if (key.resource != start.resource || f.value.lost_starts == 0 || f.value.failed_promotes > 0) continue;
      if (key.node != start.node && is_clone(*configuration(), key.resource.text)) continue;
      losses += f.value.lost_starts;
      last = std::max(last, f.value.last);
    }
    if (losses < 2) return;
    count_case();
    if (s.now() + std::chrono::seconds{1} < last + least_pause)
      report(at, "I14",
             fmt::format("{} is started on {} only {} after its start has lost {} nodes", start.resource.text,
                         start.node.text, show(s.now() - last), losses));
  }

  std::map<cluster::holder_key, open_start> starts_;
};

} // namespace lost_start_judge

std::unique_ptr<observer> lost_starts_count() {
  return std::make_unique<lost_start_judge::loss_observer>();
}

} // namespace troupe::sim
