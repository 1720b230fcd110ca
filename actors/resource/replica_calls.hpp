// The part of an instance's lifecycle that `promotable.by-position` adds: what each call is told about the synchronous
// set, when `position` is due, and what the primary's monitor reports. Pure.
//
// An agent requests other members by printing them, and sees the result in a later call. Rejected: a command that the
// agent calls. Its outcome would be unknown after a timeout, and the agent would have to handle that.
#pragma once

#include "actors/resource/verdict.hpp"
#include "actors/resource/wanted.hpp"

namespace troupe::resource {

inline constexpr duration first_position_retry = std::chrono::seconds{1};
inline constexpr duration max_position_retry = std::chrono::seconds{15};
// Between two reports in which only the amount of a lag differs. Each report is a log entry.
inline constexpr duration lag_report_interval = std::chrono::seconds{10};
inline constexpr duration progress_report_interval = std::chrono::seconds{2}; // the same for a percentage
// Between two monitors that changes of the record cause. It limits an agent that requests a change in each call.
inline constexpr duration min_extra_monitor_pause = std::chrono::milliseconds{250};

class replica_calls {
public:
  // `shows_undecided` is a planted bug of the simulator.
  replica_calls(instance what, node_name self, bool shows_undecided = false)
    : what_(std::move(what))
    , self_(std::move(self))
    , shows_undecided_(shows_undecided) {}

  void want(const wanted& now_wanted, bool other_session);

  // Empty without the key.
  [[nodiscard]] std::map<std::string, std::string> environment() const;

  // Set if the record has changed since the last monitor began.
  [[nodiscard]] std::optional<instant> extra_monitor_at() const;
  void monitor_begins(instant now);
  // After a successful monitor in the promoted role.
  std::optional<replication::report> primary_monitored(std::string_view output, instant now);
  // After any successful monitor.
  std::optional<replication::report> copy_monitored(std::string_view output, instant now);

  // The question for which `position` is to be called, or 0.
  [[nodiscard]] log_index question() const { return answered_ ? log_index{} : question_; }
  [[nodiscard]] std::optional<instant> position_at() const;
  std::optional<replication::report> position_ended(const verdict& v, std::string_view output, instant now);

private:
  [[nodiscard]] bool is_undecided() const { return set_ && set_->generation == undecided_; }
  [[nodiscard]] std::vector<node_name> request_for(const std::vector<node_name>& members) const;

  instance what_;
  node_name self_;
  bool shows_undecided_;
  std::optional<replication::sync_set> set_;
  std::string primary_address_;
  bool may_follow_ = false; // the cluster manages the instance, and has a session

  log_index undecided_; // a request that names this generation may be on its way to the log
  log_index requested_; // this object has sent that request
  log_index monitored_; // the generation that the last monitor was given
  instant extra_monitor_from_{};
  std::optional<replication::primary_report> reported_;
  instant lags_reported_at_{};
  instant progress_reported_at_{};

  log_index question_;
  bool answered_ = false;
  std::uint32_t failures_ = 0;
  instant retry_at_{};
  std::optional<replication::position_report> position_reported_;
};

} // namespace troupe::resource
