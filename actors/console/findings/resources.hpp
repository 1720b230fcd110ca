// The rows and findings of the resources, in the words of their diagnosis. Pure.
#pragma once

#include "actors/diagnosis/diagnosis.hpp"

namespace troupe::console {

// Only service_line::again depends on the time.
struct resource_report {
  std::vector<service_line> lines;
  std::vector<wait_line> waits;
  std::vector<finding> findings;
};
[[nodiscard]] resource_report report_resources(diagnosis::cluster_diagnosis& d);

// Actions that have exceeded their timeouts. `now` is cluster time.
void add_overdue_actions(cluster_status& out, const diagnosis::cluster_diagnosis& d, stamp now);

// Names the cause in a finding that only has the effect, and advises its removal.
[[nodiscard]] finding with_cause(finding f, const resource_cause& cause);

} // namespace troupe::console
