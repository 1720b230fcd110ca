// I8: every resource, clone instance and primary that can run on a healthy quorum does.
// I7: after the faults, the placement obeys all mandatory rules.
#include "tools/sim/judges/user/delays.hpp"
#include "tools/sim/judges/user/feasibility.hpp"
#include "tools/sim/judges/user/user_judges.hpp"

#include <fmt/format.h>

namespace troupe::sim {

namespace serving_judge {

using namespace std::chrono_literals;

class serving_observer final : public user_judge {
public:
  using user_judge::user_judge;

  // A service that appears during a failed start has not recovered.
  void operation(const operation_event& op) override {
    if (op.action != "start" && op.action != "promote") return;
    const service s{op.slice, op.action == "promote"};
    if (op.status == 0 && world_.find(op.slice, name_of(op.machine)) != nullptr) outages_.erase(s);
    op.began() ? void(starting_.insert(s)) : void(starting_.erase(s));
  }

  void each_second(instant at) override {
    std::erase_if(outages_, [&](const auto& o) { return world_.log().resource(o.first.resource) == nullptr; });
    for (const auto& s : services_of(world_.config())) {
      if (!is_short(world_, s)) {
        if (!starting_.contains(s)) outages_.erase(s);
        continue;
      }
      auto& clock = outages_.try_emplace(s, at).first->second;
      // A needed service that is down is judged by itself.
      if (!is_wanted(world_, s) || !has_its_needs(world_, s) || is_blocked(world_, s.resource) ||
          waits_for_blocked_move(world_, s.resource))
        continue;
      count_case();
      if (!is_in_progress(world_, s.resource) && could_grow(world_, s) && clock.count(world_))
        report(at, "I8",
               fmt::format("{} {} {}, although it could run", s.name(),
                           serving_count(world_, s) == 0 ? "is down" : "lacks an instance", clock.text()));
    }
  }

  void at_end(instant end) override {
    for (const auto& s : services_of(world_.config())) {
      if (is_blocked(world_, s.resource) || waits_for_blocked_move(world_, s.resource)) continue;
      if (const auto rule = broken_rule(world_, s.resource); !rule.empty())
        return report(end, "I7", "the final placement breaks the " + rule);
      if (is_short(world_, s) && could_grow(world_, s)) report(end, "I7", s.name() + " has not recovered");
    }
  }

private:
  std::set<service> starting_;
  std::map<service, outage_clock> outages_;
};

} // namespace serving_judge

std::unique_ptr<observer> it_serves(const situation& w) {
  return std::make_unique<serving_judge::serving_observer>(w);
}

} // namespace troupe::sim
