// I6: after a power cut of all machines, a resource on a node that has not returned does not count as running.
#include "tools/sim/judges/user/demand.hpp"
#include "tools/sim/judges/user/user_judges.hpp"

#include <fmt/format.h>

namespace troupe::sim {

namespace cold_start_judge {

using namespace std::chrono_literals;

class cold_start_observer final : public user_judge {
public:
  using user_judge::user_judge;

  void see(const truth_event& event) override {
    if (event.kind == truth_kind::daemon_up) absent_.erase(name_of(event.machine));
    const auto& all = world_.config().nodes;
    auto has_power = [&](const config::node& n) { return world_.health().has_power(n.name); };
    if (event.kind != truth_kind::power_off || std::ranges::any_of(all, has_power)) return;
    for (const auto& n : all) absent_.insert(n.name);
    joined_.clear();
  }

private:
  void fact(instant at, const command::command& what, const cluster::state&) override {
    if (const auto* join = std::get_if<command::node_joined>(&what.what)) joined_.insert(join->node);
    const auto* act = std::get_if<command::act>(&what.what);
    if (absent_.empty() || act == nullptr || act->action != config::action::start || !joined_.contains(act->at.node) ||
        what.from.by.user)
      return;
    count_case();
    for (const auto& need : world_.relations(act->at.resource.text).needs)
      if (need.ordered && !need.of_primary && is_only_on_absent_nodes(need.resource))
        report(at, "I6",
               fmt::format("{} starts, although {} has not run since the power cut", act->at.resource.text,
                           need.resource));
  }

  [[nodiscard]] bool is_only_on_absent_nodes(const std::string& resource) const {
    std::set<node_name> holders;
    for (const auto& [key, held] : world_.log().all<cluster::holder_key>())
      if (key.resource.text == resource) holders.insert(key.node);
    return !holders.empty() && std::ranges::includes(absent_, holders);
  }

  std::set<node_name> absent_, joined_; // since the power cut
};

} // namespace cold_start_judge

std::unique_ptr<observer> cold_start_keeps_order(const situation& w) {
  return std::make_unique<cold_start_judge::cold_start_observer>(w);
}

} // namespace troupe::sim
