// I14: a delayed attribute changes only when no node has reported a new value for the length of the delay. It then
// changes on all nodes in one command.
#include "tools/sim/judges/judges.hpp"
#include "tools/sim/judges/weather_observer.hpp"
#include "tools/sim/machines/gateway_monitors.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace troupe::sim {

namespace delay_judge {

using namespace std::chrono_literals;

constexpr duration calm_for = 30s;
constexpr duration in_transit = 1s; // the leader may not know a newer report yet
constexpr duration written_within = 5s;

class delay_observer final : public weather_observer {
public:
  void noted(instant at, const noted_attribute& n) override {
    if (n.what.name != gateway_attribute) return;
    auto& r = reports_[n.what.node];
    if (r.value != n.what.value) r = {n.what.value, at};
    r.repeated = at;
  }

  void each_second(instant at) override {
    if (!is_calm(at) || at < last_change(at) + gateway_delay + written_within) return;
    if (const auto* node = first_outdated(at))
      report(at, "I14", fmt::format("the delayed attribute of {} has not changed after its delay", node->text));
  }

private:
  struct agent_report {
    std::optional<std::string> value;
    instant since{}, repeated{};
  };

  void fact(instant at, const command::command& what, const cluster::state& after) override {
    const bool membership = std::holds_alternative<command::node_joined>(what.what) ||
                            std::holds_alternative<command::node_lost>(what.what) ||
                            std::holds_alternative<command::node_left>(what.what);
    if (membership) disturbed_at_ = at;
    auto before = std::exchange(values_, {});
    for (const auto& [key, m] : after.all<cluster::member_key>()) {
      if (!std::holds_alternative<cluster::joined>(m.value.here)) continue;
      const auto* row =
          after.find(cluster::attribute_key{key.node, command::lifetime::reboot, std::string(gateway_attribute)});
      values_[key.node] = row != nullptr ? std::optional(row->value.value) : std::nullopt;
    }
    if (values_ == before || !std::holds_alternative<command::attributes>(what.what) || !is_calm(at)) return;
    count_case();
    if (at < last_change(at - in_transit) + gateway_delay * 3 / 4)
      report(at, "I14", "a delayed attribute changes before its delay has passed");
    else if (const auto* node = first_outdated(at))
      report(at, "I14",
             fmt::format("a delayed attribute changes, and then differs from what {} has reported", node->text));
  }

  [[nodiscard]] bool is_calm(instant at) const { return disturbed_at_ + calm_for <= at && all_well(at, calm_for); }

  [[nodiscard]] instant last_change(instant up_to) const {
    instant last{};
    for (const auto& [node, r] : reports_)
      if (r.since <= up_to) last = std::max(last, r.since);
    return last;
  }

  [[nodiscard]] const node_name* first_outdated(instant at) const {
    for (const auto& [node, r] : reports_) {
      const bool current = r.since + in_transit <= at && at <= r.repeated + 2 * gateway_interval;
      if (current && values_.contains(node) && values_.at(node) != r.value) return &node;
    }
    return nullptr;
  }

  std::map<node_name, agent_report> reports_;
  std::map<node_name, std::optional<std::string>> values_; // in the log, of online nodes
  instant disturbed_at_{};
};

} // namespace delay_judge

std::unique_ptr<observer> delayed_attributes() {
  return std::make_unique<delay_judge::delay_observer>();
}

} // namespace troupe::sim
