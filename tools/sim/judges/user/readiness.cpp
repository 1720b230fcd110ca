// I6: a resource does not start before the resources that it is ordered after have passed their health checks.
#include "tools/sim/judges/user/delays.hpp"
#include "tools/sim/judges/user/user_judges.hpp"
#include "tools/sim/machines/process_table.hpp"

#include <fmt/format.h>

namespace troupe::sim {

namespace readiness_judge {

using namespace std::chrono_literals;

constexpr duration plans_lag = 1s; // behind a new order

class readiness_observer final : public user_judge {
public:
  using user_judge::user_judge;

private:
  void fact(instant at, const command::command& what, const cluster::state&) override {
    const auto* act = std::get_if<command::act>(&what.what);
    if (act == nullptr || act->action != config::action::start || at < configured_since() + plans_lag) return;
    for (const auto& need : world_.relations(act->at.resource.text).needs) {
      const auto& check = world_.log().resource(need.resource)->check;
      const auto& all = world_.instances(need.resource);
      if (!need.ordered || need.of_primary || !check || check->only_in || all.empty() ||
          is_clone(world_.config(), need.resource))
        continue;
      count_case();
      if (std::ranges::any_of(all, [](const auto& each) { return each.second.checked || each.second.by_system; }))
        continue;
      report(at, "I6",
             fmt::format("{} starts, and {} has never passed its health check", act->at.resource.text, need.resource));
    }
  }
};

} // namespace readiness_judge

std::unique_ptr<observer> dependents_wait_for_checks(const situation& w) {
  return std::make_unique<readiness_judge::readiness_observer>(w);
}

} // namespace troupe::sim
