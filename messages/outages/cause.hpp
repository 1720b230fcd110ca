// Why a resource stopped serving. The planner logs it with a stop, and the record of the outage keeps it.
#pragma once

#include "messages/types/ids.hpp"

#include <string>

namespace troupe::outages {

enum class cause_kind : std::uint8_t {
  node_lost,
  daemon_lost, // the machine still answered
  node_rebooted,
  node_fenced, // while it was online
  lease_expired,
  no_quorum,
  resource_failed,
  found_stopped,
  unit_restarted,
  address_unfit,
  // Planned:
  standby,
  node_shutdown,
  cluster_shutdown,
  move,
  restart,
  switchover,
  configuration,
  maintenance,
  placement,
  first_start, // only at level 12
  // Unplanned:
  node_unfit, // by an attribute that an agent has set, or because it cannot launch agents
};
constexpr bool is_planned(cause_kind kind) {
  return kind >= cause_kind::standby && kind <= cause_kind::first_start;
}
constexpr bool is_of_node(cause_kind kind) {
  return kind <= cause_kind::no_quorum;
}

struct cause {
  cause_kind kind{};
  node_name node{};
  resource_name resource{}; // that failed, or that the request names; it need not be down itself
  std::string error{};
  std::string user{};
  log_index request{}; // of a planned outage: the entry that asked for it
  bool operator==(const cause&) const = default;
};

} // namespace troupe::outages
