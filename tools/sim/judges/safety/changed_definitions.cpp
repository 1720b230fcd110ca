// I14: a configuration with a typing mistake is refused unless it says that the sharing is intended. Failures do not
// outlive the parameters that caused them.
#include "actors/cluster/state.hpp"
#include "tools/sim/judges/judges.hpp"
#include "tools/sim/judges/log_observer.hpp"
#include "tools/sim/requests/exchange.hpp"
#include "tools/sim/requests/typing_mistakes.hpp"

#include <algorithm>

namespace troupe::sim {

namespace definition_judges {

class mistake_observer final : public log_observer {
  void fact(instant at, const command::command& what, const cluster::state&) override {
    const auto* change = std::get_if<command::config_set>(&what.what);
    if (change == nullptr) return;
    count_case();
    auto is_mistyped = [](const auto& section) { return section.name.text.starts_with(mistyped_prefix); };
    if (std::ranges::any_of(change->configuration.resources, is_mistyped) ||
        std::ranges::any_of(change->configuration.devices, is_mistyped))
      report(at, "I14", "a configuration in which two sections control the same thing was applied");
  }

  void answered(instant at, const exchange& done) override {
    const auto* order = std::get_if<console::order>(&done.call.what);
    const auto* change = order != nullptr ? std::get_if<command::config_set>(&order->what) : nullptr;
    const auto* refused = std::get_if<console::failed>(&done.answer);
    if (change == nullptr || change->replaces != unknown_version || refused == nullptr) return;
    if (refused->why.find(mistyped_prefix) != std::string::npos) // it names one of the added sections
      report(at, "I14", "sharing that is declared as intended was refused: " + refused->why);
  }
};

class outdated_failure_observer final : public log_observer {
  void fact(instant at, const command::command& what, const cluster::state& after) override {
    if (!parameters_.empty() && !std::holds_alternative<command::config_set>(what.what)) return;
    for (const auto& r : after.config().value.resources) {
      auto [before, is_new] = parameters_.try_emplace(r.name, r.params);
      if (!is_new && before->second != r.params) judge(at, r.name, after);
      before->second = r.params;
    }
  }

  void judge(instant at, const resource_name& resource, const cluster::state& s) {
    count_case();
    for (const auto& [key, f] : s.all<cluster::failure_key>()) {
      const auto& node = key.node;
      auto is_there = [&](const auto& h) { return h.first.resource == resource && h.first.node == node; };
      if (key.resource != resource || f.value.died_with_it || f.value.lost_starts > 0 ||
          std::ranges::any_of(s.all<cluster::holder_key>(), is_there))
        continue;
      report(at, "I14", resource.text + " has new parameters, but its failures on " + node.text + " still count");
    }
  }

  std::map<resource_name, config::parameters> parameters_;
};

} // namespace definition_judges

std::unique_ptr<observer> typing_mistakes_are_refused() {
  return std::make_unique<definition_judges::mistake_observer>();
}

std::unique_ptr<observer> failures_expire_with_parameters() {
  return std::make_unique<definition_judges::outdated_failure_observer>();
}

} // namespace troupe::sim
