// Which event is the all-clear of which. Pure.
#pragma once

#include "agents/alert/event.hpp"

namespace troupe::alerts {

// `end` says that the earlier event `fault` no longer holds.
[[nodiscard]] bool ends(const agents::alert::event& end, const agents::alert::event& fault);

inline constexpr std::size_t max_open_failures = 1024;

// The failed actions that one recipient has heard of, and not their end. The kernel marks the success that ends a
// failure, but cannot once `troupe cleanup` or `failure-timeout` has removed the record. This leader still can.
class open_failures {
public:
  // Returns `e`, or a copy that is marked as an all-clear.
  agents::alert::event_ptr take(const agents::alert::event_ptr& e);

private:
  std::map<std::pair<std::string, std::string>, agents::alert::event_ptr> by_instance_;
};

} // namespace troupe::alerts
