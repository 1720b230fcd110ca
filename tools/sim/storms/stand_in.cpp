#include "tools/sim/storms/stand_in.hpp"

#include "messages/config/node_kinds.hpp"
#include "messages/config/virtual_ip.hpp"
#include "tools/sim/machines/replicating_agent.hpp"

#include <algorithm>

namespace troupe::storms {

// The simulated agents work out all their times from this parameter: a stop takes half of it, a promotion a third. None
// of these may come near its time-out, for nobody has measured that it does.
static config::parameters taking(duration measured, duration allowed) {
  auto takes = std::chrono::floor<std::chrono::milliseconds>(std::min(measured, allowed * 3 / 4));
  return {{"takes", std::to_string(takes.count())}};
}

config::cluster stand_in(config::cluster real, const measured_times& times) {
  for (auto& r : real.resources) {
    r.tracks.clear();
    r.hooks.clear();
    r.drill.reset();
    if (config::is_address(r)) continue; // the simulated machines have the real agent
    auto start = times.starts.find(r.name);
    r.start_timeout = timeout_of(r, config::action::start);
    r.stop_timeout = timeout_of(r, config::action::stop);
    r.agent = {"ocf", "troupe", "simulated"};
    r.check.reset();
    r.params = taking(start == times.starts.end() ? duration{} : start->second,
                      std::min({r.start_timeout, 2 * r.stop_timeout, 3 * r.promote_timeout, 3 * r.demote_timeout}));
    if (r.promotable && r.promotable->by_position)
      r.agent.type = sim::replicating_agent;
    else if (r.promotable && !r.promotable->score)
      r.params["notes"] = "scores";                                // as the real agent must
    if (config::guest_in(real, r.name) != nullptr) r.migrate = {}; // no simulated machine lives through that
  }
  for (auto& d : real.devices) {
    d.agent = "fence_sim";
    d.proves = config::proof_kind::power;
    d.plugs.clear();
    d.params = taking(times.fencing, d.timeout);
  }
  real.alerts.clear();
  return real;
}

} // namespace troupe::storms
