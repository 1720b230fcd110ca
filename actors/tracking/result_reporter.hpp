// Keeps this node's tracking record in the log equal to its results. Pure.
//
// It compares with the state, not with what it has sent. A rejoin after the loss of this node therefore needs no rule
// of its own.
//
// A command can wait for seconds while a cable is out, and would then move an address for a fault that is over. So a
// failure is first reported as `falling`, and as `failed` only if it lasts until that has reached the log.
#pragma once

#include "actors/cluster/changes.hpp"

namespace troupe::tracking {

inline constexpr duration min_report_pause = std::chrono::milliseconds{500}; // after a failure; doubled each time
inline constexpr duration max_report_pause = std::chrono::seconds{30};

class result_reporter {
public:
  explicit result_reporter(node_name self = {})
    : self_(std::move(self)) {}

  void take(const cluster::state& whole);
  void take(const cluster::delta& news);
  void session_is(session_id session);

  // The state has reached this daemon's session, so it is no longer a replay of old entries.
  [[nodiscard]] bool has_joined() const { return session_ && session_ == logged_session_; }
  [[nodiscard]] const address::tracking_results& logged() const { return logged_; }

  // The next command, unless the log is up to date or a command is on its way. Call answered() for each.
  std::optional<command::address_report> next(address::tracking_results results, instant now);
  // Unset: the command was not taken.
  void answered(std::optional<outcome> answer, instant now);
  [[nodiscard]] std::optional<instant> next_deadline() const { return retry_at_; }

private:
  void follow(const cluster::member* m);
  void follow(const address::tracking_results* record);

  node_name self_;
  std::optional<session_id> session_;

  // From the state
  log_index index_{};
  std::uint32_t level_ = 0;
  std::optional<session_id> logged_session_; // unset: this node is offline
  address::tracking_results logged_;

  bool waiting_ = false;
  bool awaits_log_ = false; // the last command never reached it
  log_index lands_at_{};    // the last command is in the state from here on
  std::optional<instant> retry_at_;
  duration pause_ = min_report_pause;
};

} // namespace troupe::tracking
