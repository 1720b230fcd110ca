// The bound on an outage (docs/internals/simulator.md#it-serves): a fixed reaction time, and the steps that the
// configuration and the simulated world require. Only a fault or a request adds steps. The cluster's retries add none,
// and its deadlines are not read.
#pragma once

#include "tools/sim/judges/user/demand.hpp"

namespace troupe::sim {

// A required step is under way: the detection of a fault, the call of an agent, or a configured wait.
[[nodiscard]] bool is_in_progress(const situation& w, const std::string& resource);

// Something that only a repair or an operator ends, such as no quorum, maintenance, or a node that cannot be fenced.
[[nodiscard]] bool is_blocked(const situation& w, const std::string& resource);

// An optional order applies when both stops are due, and that of an instance on a lost node stays due.
[[nodiscard]] bool waits_for_blocked_stop(const situation& w, const std::string& resource);

// The resource was stopped for the move of a dependency, whose own stop waits in that way.
[[nodiscard]] bool waits_for_blocked_move(const situation& w, const std::string& resource);

// Of an online node, which the cluster fences only if it can spare it.
[[nodiscard]] bool can_be_power_cycled(const situation& w, const node_name& node);

class outage_clock {
public:
  explicit outage_clock(instant since)
    : since_(since) {}

  // Counts one second without a reason. True once, when they exceed the limit.
  [[nodiscard]] bool count(const situation& w, duration extra = {});
  // The caller decides whether a member is slow enough to extend the limit.
  [[nodiscard]] bool count(const situation& w, duration extra, bool has_slow_node);
  [[nodiscard]] instant since() const { return since_; }
  [[nodiscard]] std::string text() const;

private:
  instant since_;
  duration counted_{};
  bool saw_slow_node_ = false, expired_ = false;
};

// The calls on the node fill `max-operations`, or their share of it.
bool is_at_operation_limit(const situation& w, const node_name& node);

} // namespace troupe::sim
