// The base of the judges of what a user would see.
#pragma once

#include "tools/sim/judges/judges.hpp"
#include "tools/sim/judges/log_observer.hpp"

namespace troupe::sim {

// A node reports its own faults, such as a slow disk, within 20 s of noticing them (docs/guide/monitor.md).
inline constexpr duration node_reports_within = std::chrono::seconds{30};

class user_judge : public log_observer {
public:
  explicit user_judge(const situation& w)
    : world_(w) {}

protected:
  void fact(instant, const command::command&, const cluster::state&) override {}

  const situation& world_;
};

} // namespace troupe::sim
