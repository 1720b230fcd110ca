// Up to level 10, an entry changed only the operator requests that it named. The current kernel also ends requests that
// a newer one overrules, adds stops for renamed resources, and drops a start that changes nothing. This undoes that.
#pragma once

#include "actors/cluster/state.hpp"

#include <set>

namespace troupe::migrate {

class old_requests {
public:
  old_requests(const cluster::state& before, const command::command& entry);

  // Call it after the kernel has accepted the entry. Returns the records that it has changed.
  std::vector<cluster::record_key> restore(cluster::state& after) const;

private:
  void after_request(cluster::transaction& t, const command::directive& request) const;
  void restore_all(cluster::transaction& t) const;
  void after_change(cluster::transaction& t, const command::config_set& change) const;

  const command::command& entry_;
  std::uint32_t level_;
  cluster::table<cluster::directive_key> directives_;
  cluster::table<cluster::ticket_key> tickets_;
  std::set<node_name> nodes_;
};

} // namespace troupe::migrate
