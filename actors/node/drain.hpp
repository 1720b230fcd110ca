// What a node that shuts down waits for, and for how long. Pure.
#pragma once

#include "actors/cluster/requests/resources_to_stop.hpp"
#include "actors/cluster/state.hpp"

#include <map>
#include <set>
#include <tuple>

namespace troupe::node {

// How long a drain waits while no action is in progress. This covers fencing, a closed gate and a restarting peer.
inline constexpr duration max_drain_stall = std::chrono::minutes{5};

bool any_online_node_has_resources_to_stop(const cluster::state& s);

// The node is a voter, another node that shuts down still has resources to stop, and the voters that stay have no
// quorum by themselves.
bool leaving_peer_needs_vote(const cluster::state& s, const node_name& node);

// The resources on the node that are in maintenance or unmanaged.
std::set<resource_name> resources_left_running(const cluster::state& s, const node_name& node);

// The time that the node needs at most to demote and stop its resources one after the other.
duration local_stop_limit(const cluster::state& s, const node_name& node);

// The time after which a drain counts as stalled. Actions on all nodes extend it by their timeouts, because a stop can
// wait for dependents, notifications and migration targets anywhere. A repeated action does not extend it again, so a
// resource that keeps failing cannot delay a shutdown without limit.
class drain_deadline {
public:
  drain_deadline() = default;
  explicit drain_deadline(instant now)
    : last_progress_(now) {}

  void observe(const cluster::state& s, instant now);
  [[nodiscard]] instant get() const;

private:
  enum class step : std::uint8_t { action, health_check, notify_before, notify_after };
  using work = std::tuple<resource_name, std::uint32_t, node_name, config::action, step>;
  static std::map<work, duration> open_work(const cluster::state& s);

  instant last_progress_{};
  std::map<work, duration> in_progress_; // with its timeout
  std::set<work> seen_;
};

} // namespace troupe::node
