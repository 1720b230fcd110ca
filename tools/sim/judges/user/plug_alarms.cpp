// I16: a device check does not blame the working plug of a node that has lost its power, or that runs on its
// other supply.
#include "actors/cluster/fencing/plug_trust.hpp"
#include "actors/cluster/reports/node_findings.hpp"
#include "messages/findings/queries.hpp"
#include "tools/sim/judges/user/user_judges.hpp"

#include <fmt/format.h>

namespace troupe::sim {

namespace plug_alarm_judge {

// A finding outlasts its cause: by a minute after a failed attempt, then until the next check, then until the report.
constexpr duration finding_ends_within = std::chrono::minutes{2} + node_reports_within;

class alarm_observer final : public user_judge {
public:
  using user_judge::user_judge;

private:
  void fact(instant at, const command::command& what, const cluster::state& after) override {
    if (const auto* attempt = std::get_if<command::fence_attempt>(&what.what)) fenced_at_[attempt->target] = at;
    if (const auto* plug = std::get_if<command::plug_report>(&what.what)) judge_supply(at, *plug, after);
    const auto* changed = std::get_if<command::findings_changed>(&what.what);
    if (changed == nullptr) return;
    count_case();
    const auto since = std::max(instant{}, at - finding_ends_within);
    for (const auto& f : cluster::findings_of(after, changed->node)) {
      if (!blames_plug(f) || world_.health().has_power(f.node)) continue;
      if (fenced_at_.contains(f.node) && fenced_at_.at(f.node) > since) continue;
      if (!could_read(changed->node, f.node, since)) continue;
      report(at, "I16", fmt::format("{} blames the working plug of {}: {}", changed->node.text, f.node.text, f.cause));
    }
  }

  void struck(instant, const fault& f) override { miswired_ |= std::holds_alternative<faults::wrong_plug>(f.what); }

  // A plug that the cluster has never seen on cannot be told from an unused outlet.
  void judge_supply(instant at, const command::plug_report& c, const cluster::state& after) {
    const auto* device = cluster::power_device_of(after.config().value, {c.target, c.device});
    if (miswired_ || device == nullptr || !cluster::was_seen_on(after, *device, c.target)) return;
    count_case();
    if (c.event == command::plug_event::reads_off)
      report(at, "I16", fmt::format("the right plug of {} on {} is distrusted", c.target.text, c.device.text));
  }

  [[nodiscard]] bool could_read(const node_name& checker, const node_name& target, instant since) const {
    const auto& health = world_.health();
    auto is_miswired = [&](const auto& d) { return d.plugs.contains(target) && d.plugs.at(target) != target.text; };
    return health.can_fence(checker, target, since) && !health.was_degraded(checker, since) &&
           health.agent_ok({}, checker, since) && std::ranges::none_of(world_.config().devices, is_miswired);
  }

  bool miswired_ = false;
  std::map<node_name, instant> fenced_at_; // a failed attempt gives the same finding as a failed check
};

} // namespace plug_alarm_judge

std::unique_ptr<observer> plug_alarms_are_true(const situation& w) {
  return std::make_unique<plug_alarm_judge::alarm_observer>(w);
}

} // namespace troupe::sim
