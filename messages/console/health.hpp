// The daemon's verdict on the cluster, as part of a status. Clients display it.
#pragma once

#include "messages/findings/finding.hpp"

namespace troupe::console {

enum class urgency : std::uint8_t; // in messages/findings/catalog.hpp

struct problem { // one cause
  finding cause;
  std::vector<finding> consequences{};
  urgency label{}; // the worst of its findings
  bool operator==(const problem&) const = default;
};

// Travels as the word of name_of(). A word from a newer daemon reads as `unknown`.
enum class fencing_state : std::uint8_t {
  ok,
  not_configured,
  off,
  failing,  // a needed attempt has failed, or no node can use a device
  degraded, // a lesser fault, such as a node without a device
  pending,
  needs_quorum,
  in_progress,
  unknown,
};
std::string_view name_of(fencing_state state);

struct health_report {
  std::vector<problem> problems{}; // the worst first; the cluster is healthy if all are notices
  fencing_state fencing = fencing_state::unknown;
  bool operator==(const health_report&) const = default;
};

struct failover_summary {
  node_name node{};   // that was lost
  stamp from{}, to{}; // dates of its last response, and of the last step so far
  bool over = false;
  std::uint32_t recovered = 0, not_recovered = 0; // resources
  resource_name resource{};                       // if set, this resource failed on `node`, and the node was not lost
  std::uint64_t outage = 0;                       // its record
  bool operator==(const failover_summary&) const = default;
};

} // namespace troupe::console
