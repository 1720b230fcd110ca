// I7: a redundant supply that a fence attempt has switched off is powered on again if its node keeps running.
#include "actors/cluster/fencing/plug_trust.hpp"
#include "agents/processes.hpp"
#include "tools/sim/judges/user/user_judges.hpp"

#include <fmt/format.h>

namespace troupe::sim {

namespace supply_judge {

// The pause before the first retry, the turn of a node that has gone, and a slow device.
constexpr duration restored_within = std::chrono::seconds{60};

class supply_observer final : public user_judge {
public:
  using user_judge::user_judge;

  void operation(const operation_event& op) override {
    if (op.target.empty() || op.status != 0 || !op.slice.starts_with(agents::device_slices)) return;
    const cluster::plug_key plug{node_name{op.target}, device_name{op.slice.substr(agents::device_slices.size())}};
    const auto* attempt = world_.log().find(cluster::attempt_key{plug.target});
    if (op.action == "on" || op.action == "status") {
      if (off_since_.erase(plug) != 0) count_case();
    } else if (op.action == "off" && attempt != nullptr && leading_number(op.scope) == attempt->id) {
      if (redundant_.contains(plug)) off_since_[plug] = op.at;
    }
  }

  void each_second(instant now) override {
    std::erase_if(off_since_, [&](auto& each) {
      auto& [plug, since] = each;
      if (!redundant_.contains(plug) || is_excused(plug.target, since)) return true;
      if (now < since + restored_within || !is_calm(plug.target, now - restored_within)) return false;
      report(now, "I7",
             fmt::format("the plug of {} on {} is off since {}", plug.target.text, plug.device.text, show_time(since)));
      return true;
    });
  }

private:
  void fact(instant at, const command::command&, const cluster::state& after) override {
    redundant_.clear();
    for (const auto& [plug, record] : after.all<cluster::plug_key>()) {
      const auto* device = cluster::power_device_of(after.config().value, plug);
      if (device != nullptr && device->reboot && !record.value.distrust && was_seen_on(after, *device, plug.target))
        redundant_.insert(plug);
      const auto* attempt = after.find(cluster::attempt_key{plug.target});
      if (attempt != nullptr && attempt->version == after.index()) attempt_at_[plug.target] = at;
    }
  }

  // The retries end in maintenance, and after ten failures. After a loss of power, somebody else may have switched.
  [[nodiscard]] bool is_excused(const node_name& node, instant since) const {
    const auto& health = world_.health();
    const auto can_switch = [&](const config::node& n) { return health.can_fence(n.name, node, since); };
    return !health.has_power(node) || world_.log().is<cluster::left>(node) ||
           world_.log().directive(command::directive_kind::maintenance, node.text) != nullptr ||
           !std::ranges::all_of(world_.config().nodes, can_switch);
  }

  [[nodiscard]] bool changed_since(const node_name& node, instant since) const {
    return attempt_at_.contains(node) && attempt_at_.at(node) > since;
  }

  [[nodiscard]] bool is_calm(const node_name& node, instant since) const {
    const auto& health = world_.health();
    const auto* attempt = world_.log().find(cluster::attempt_key{node});
    if (attempt == nullptr || attempt->ended == cluster::attempt::end::open || changed_since(node, since)) return false;
    return std::ranges::all_of(world_.config().nodes, [&](const config::node& n) {
      return world_.log().is<cluster::joined>(n.name) && health.machine_ok(n.name, since) &&
             health.link_ok(n.name, node, since);
    });
  }

  std::set<cluster::plug_key> redundant_; // trusted, and with `action = "reboot"`
  std::map<cluster::plug_key, instant> off_since_;
  std::map<node_name, instant> attempt_at_; // the last change of the node's attempt
};

} // namespace supply_judge

std::unique_ptr<observer> supplies_are_restored(const situation& w) {
  return std::make_unique<supply_judge::supply_observer>(w);
}

} // namespace troupe::sim
