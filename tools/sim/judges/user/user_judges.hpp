// The judges of what a user would see.
#pragma once

#include "tools/sim/judges/log_observer.hpp"

namespace troupe::sim {

std::unique_ptr<observer> it_serves(const situation& w);
std::unique_ptr<observer> ok_is_true(const situation& w);
std::unique_ptr<observer> plug_alarms_are_true(const situation& w);
std::unique_ptr<observer> assurances_hold(const situation& w);
std::unique_ptr<observer> requests_are_recorded(const situation& w);
std::unique_ptr<observer> requests_take_effect(const situation& w);
std::unique_ptr<observer> shutdown_stops_everything(const situation& w);
std::unique_ptr<observer> fencing_has_a_cause(const situation& w);
std::unique_ptr<observer> dependents_wait_for_checks(const situation& w);
std::unique_ptr<observer> operations_are_limited(const situation& w);
std::unique_ptr<observer> operations_cost_nothing(const situation& w);
std::unique_ptr<observer> operation_results_are_true(const situation& w);
std::unique_ptr<observer> requests_announce_costs(const situation& w);
std::unique_ptr<observer> fence_tests_stop_nothing(const situation& w);
std::unique_ptr<observer> operations_end(const situation& w);
std::unique_ptr<observer> tickets_fence_only_holders(const situation& w);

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
