// The stop orders of earlier configurations: of removed resources, groups and constraints.
//
// A former order only delays a stop that is due, until another stop that is due has ended. It keeps nothing down and
// stops nothing. Where orders contradict each other, the newer configuration wins, so that the correction of a wrong
// order takes effect at the next stop. Former orders that would close a cycle of waits are left out.
#pragma once

#include "actors/cluster/stop_order/earlier_orders.hpp"
#include "messages/config/ordering.hpp"

namespace troupe::cluster {

struct former_order : config::stop_order {
  log_index until{}; // the change that ended the order; it never ends for a removed dependent
};

// Valid until the configuration changes.
class former_orders {
public:
  struct handover { // the removed resources wait for the dependents of their replacements
    std::vector<resource_name> from, to;
  };
  former_orders(const config::model& active, const std::vector<earlier_configuration>& earlier,
                const std::vector<handover>& handovers = {});

  [[nodiscard]] const std::vector<former_order>& stop_orders(const resource_name& of) const;
  // The first index from this one on at which an order ended, or `not_ended`. Instances with the same result stop under
  // the same orders.
  [[nodiscard]] log_index next_end(log_index from) const;

private:
  std::map<resource_name, std::vector<former_order>> orders_;
  std::set<log_index> ends_;
};

} // namespace troupe::cluster
