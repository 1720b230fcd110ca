// The stop orders of earlier configurations: of removed resources, groups and constraints.
//
// A former order only delays a stop that is due, until another stop that is due has ended. It keeps nothing down and
// stops nothing. Where orders contradict each other, the newer configuration wins, so that the correction of a wrong
// order takes effect at the next stop. Former orders that would close a cycle of waits are left out.
#pragma once

#include "actors/cluster/earlier_orders.hpp"
#include "actors/supervisor/actions/ordering.hpp"

#include <map>
#include <set>
#include <vector>

namespace troupe::supervisor {

class replacements;

struct former_edge {
  edge link;                   // as in ordering::successors(): `other` stops first
  bool holds_demotion = false; // it also delays the demotion that precedes the stop
  log_index until{};           // the change that ended the order; it never ends for a removed dependent
};

// Valid until the configuration changes.
class former_orders {
public:
  former_orders(const cluster::state& s, const ordering& active, const replacements& replaced);

  [[nodiscard]] const std::vector<former_edge>& successors(const resource_name& of) const;
  // The first index from this one on at which an order ended, or `not_ended`. Instances with the same result stop under
  // the same orders.
  [[nodiscard]] log_index next_end(log_index from) const;

private:
  std::map<resource_name, std::vector<former_edge>> successors_;
  std::set<log_index> ends_;
};

} // namespace troupe::supervisor
