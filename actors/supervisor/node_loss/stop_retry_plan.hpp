// When the leader retries a failed stop: with backoff while the node is not being fenced, and once more before a
// fencing that was delayed. The cause, such as a storage outage, may be over by then.
//
// Only times are kept here. A new leader counts from the first failure, and so usually retries at once.
#pragma once

#include "actors/cluster/state.hpp"

#include <map>
#include <optional>
#include <set>

namespace troupe::supervisor {

inline constexpr duration first_stop_retry_pause = std::chrono::seconds{2}; // doubles
inline constexpr duration longest_stop_retry_pause = std::chrono::minutes{1};
inline constexpr duration fresh_stop_failure = std::chrono::seconds{1};    // it needs no retry before fencing
inline constexpr duration last_stop_retry_wait = std::chrono::seconds{10}; // fencing waits no longer for a retry

// Each retry is valid only for this version of its holder.
using stop_retries = std::map<cluster::holder_key, log_index>;

class stop_retry_plan {
public:
  // Call it first, whenever the state has changed. `time` is the cluster time at `now`.
  // `unclean` includes all instances whose stop has failed.
  void observe(const cluster::state& s, const std::set<cluster::holder_key>& unclean, instant now, stamp time);

  // Fencing of the node has been possible since `due`. True: every failed stop that demands it is older.
  [[nodiscard]] bool needs_last_retry(const cluster::state& s, const node_name& node, instant due) const;

  // Adds the retries that are due on a node, and returns the time of the next one.
  std::optional<instant> collect(const cluster::state& s, const node_name& node, instant now,
                                 std::optional<instant> fencing_due, stop_retries& out) const;

private:
  struct failed_stop {
    log_index version{};
    instant failed_at{}; // most recently
  };
  std::map<cluster::holder_key, failed_stop> stops_; // on online nodes, and not left alone
};

} // namespace troupe::supervisor
