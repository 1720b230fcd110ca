// Follows where services really run, whatever the nodes believe. The judges of the sweeps cannot be used here: they
// take for granted that all has a place, and that the cluster fences.
#pragma once

#include "messages/config/config.hpp"
#include "tools/sim/storms/outcome.hpp"
#include "tools/sim/truth.hpp"

#include <set>

namespace troupe::storms {

class service_watch {
public:
  explicit service_watch(const config::cluster& c);

  void see(const sim::truth_event& event);
  void storm_begins(); // what runs now is what has to come back

  [[nodiscard]] instant last_change() const { return last_change_; }
  [[nodiscard]] bool all_back() const;
  [[nodiscard]] std::map<resource_name, service_outcome> outcome(instant end) const;

private:
  struct counts {
    std::size_t instances = 0, promoted = 0;
  };
  struct service {
    counts allowed, before;
    std::set<sim::machine_index> on, promoted;
    std::optional<instant> away_since;
    service_outcome so_far;
    [[nodiscard]] bool is_back() const { return on.size() >= before.instances && promoted.size() >= before.promoted; }
  };

  std::map<resource_name, service> services_;
  instant last_change_{};
};

} // namespace troupe::storms
