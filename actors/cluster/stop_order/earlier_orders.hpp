// The earlier configurations whose orders and groups may still apply to the stop of an instance. The planner and a node
// without quorum read them in the same way.
#pragma once

#include "actors/cluster/state.hpp"

#include <limits>
#include <memory>
#include <vector>

namespace troupe::cluster {

// An order of the active configuration has not ended.
inline constexpr log_index not_ended{std::numeric_limits<std::uint64_t>::max()};

struct earlier_configuration {
  std::shared_ptr<const config::cluster> what;
  log_index until; // the change that replaced it
};

// The kept versions that have an order or a group which their successor may lack. The newest comes first.
std::vector<earlier_configuration> with_ended_orders(const table<kept_version_key>& kept,
                                                     const config::cluster& active);

// An instance stops under the orders that ended at this index or later. The state does not record when an instance was
// started, so the last change of its record, `version`, stands for that. `configured` is null for a removed resource.
log_index orders_apply_from(const holder& h, log_index version, const standing* configured);

} // namespace troupe::cluster
