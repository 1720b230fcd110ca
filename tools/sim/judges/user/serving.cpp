// I8: every resource, clone instance and primary that can run on a healthy quorum does.
#include "tools/sim/judges/user/delays.hpp"
#include "tools/sim/judges/user/user_judges.hpp"

#include <fmt/format.h>

namespace troupe::sim {

namespace serving_judge {

using namespace std::chrono_literals;

class serving_observer final : public user_judge {
public:
  using user_judge::user_judge;

  void see(const truth_event& event) override {
    const service s{event.slice, event.kind == truth_kind::promoted};
    if (s.promoted || event.kind == truth_kind::service_started) outages_.erase(s);
  }

  void each_second(instant at) override {
    std::erase_if(outages_, [&](const auto& o) { return world_.log().resource(o.first.resource) == nullptr; });
    for (const auto& s : services_of(world_.config())) {
      if (!is_short(world_, s)) {
        outages_.erase(s);
        continue;
      }
      auto& clock = outages_.try_emplace(s, at).first->second;
      if (!could_run(s)) continue;
      count_case();
      if (!is_in_progress(world_, s.resource) && clock.count(world_))
        report(at, "I8",
               fmt::format("{} {} {}; {} could run it", s.name(),
                           serving_count(world_, s) == 0 ? "is down" : "lacks an instance", clock.text(),
                           hosts_after_moves(world_, s).front().text),
               {symptom::stays_down, s.resource, {}, clock.since()});
    }
  }

private:
  // A needed service that is down is judged by itself.
  [[nodiscard]] bool could_run(const service& s) const {
    return world_.quorum().exists() && is_wanted(world_, s) && has_its_needs(world_, s.resource) &&
           !hosts_after_moves(world_, s).empty() && !is_blocked(world_, s.resource);
  }

  std::map<service, outage_clock> outages_;
};

} // namespace serving_judge

std::unique_ptr<observer> it_serves(const situation& w) {
  return std::make_unique<serving_judge::serving_observer>(w);
}

} // namespace troupe::sim
