#include "actors/resource/replica_calls.hpp"

#include "agents/ocf/replication.hpp"
#include "agents/text.hpp"
#include "messages/types/backoff.hpp"

#include <algorithm>

namespace troupe::resource {

static_assert(agents::max_reason <= replication::max_error);

static bool has_same_replicas(const std::vector<replication::lag>& a, const std::vector<replication::lag>& b) {
  return std::ranges::equal(
      a, b, [](const auto& x, const auto& y) { return x.node == y.node && (x.behind == 0) == (y.behind == 0); });
}

// Without a session, the last record is kept for a stop.
void replica_calls::want(const wanted& now_wanted, bool other_session) {
  const bool has_session = now_wanted.session != session_id{};
  const bool is_first = other_session || !set_;
  if (has_session) set_ = now_wanted.sync_set, primary_address_ = now_wanted.primary_address;
  may_follow_ = has_session && now_wanted.may_replicate;
  if (is_first) {
    // An earlier actor of this instance may have left a request behind.
    undecided_ = set_ && set_->primary == self_ ? set_->generation : log_index{};
    requested_ = monitored_ = {};
    reported_.reset();
  }
  const auto question = has_session && set_ && now_wanted.asks_position ? set_->question : log_index{};
  if (question == question_ && !other_session) return;
  question_ = question;
  answered_ = set_ && std::ranges::any_of(set_->positions, [&](const replication::position& p) {
                return p.node == self_ && p.is_answer();
              });
  failures_ = 0;
  retry_at_ = {};
  position_reported_.reset();
}

std::map<std::string, std::string> replica_calls::environment() const {
  if (!set_) return {};
  auto shown = *set_;
  if (is_undecided() && !shows_undecided_) shown.members.clear();
  if (!may_follow_ && shown.primary != self_) shown.primary = {};
  auto out = agents::ocf::replication_environment(shown);
  out["TROUPE_PRIMARY_ADDRESS"] = shown.primary.empty() ? "" : primary_address_;
  return out;
}

std::optional<instant> replica_calls::extra_monitor_at() const {
  const bool is_due = set_ && may_follow_ && !set_->primary.empty() && set_->generation != monitored_;
  return is_due ? std::optional(extra_monitor_from_) : std::nullopt;
}

void replica_calls::monitor_begins(instant now) {
  if (!set_) return;
  if (extra_monitor_at()) extra_monitor_from_ = now + min_extra_monitor_pause;
  monitored_ = set_->generation;
}

// A request for the present members only makes the kernel decide any earlier one.
std::vector<node_name> replica_calls::request_for(const std::vector<node_name>& members) const {
  const auto& set = set_.value();
  if (set.last_primary.empty()) return {self_};
  const bool is_valid = std::ranges::binary_search(members, self_) && std::ranges::includes(set.instances, members);
  if (is_valid && members != set.members) return members;
  return is_undecided() ? set.members : std::vector<node_name>{};
}

std::optional<replication::report> replica_calls::primary_monitored(std::string_view output, instant now) {
  if (!set_ || set_->generation != monitored_ || requested_ == monitored_) return std::nullopt;
  const bool asks_for_adoption = set_->last_primary.empty();
  if (!asks_for_adoption && set_->primary != self_) return std::nullopt;
  auto said = agents::ocf::read_replication_output(output);
  std::erase_if(said.lags, [&](const replication::lag& lag) {
    return lag.node == self_ || !std::ranges::binary_search(set_->instances, lag.node);
  });
  replication::primary_report report{monitored_, request_for(said.members), std::move(said.lags)};
  if (report.members.empty()) {
    const auto& known = reported_ && reported_->generation == monitored_ ? reported_->lags : set_->lags;
    const bool is_recent = now < lags_reported_at_ + lag_report_interval;
    if (report.lags == known || (is_recent && has_same_replicas(report.lags, known))) return std::nullopt;
  } else if (!asks_for_adoption) { // the kernel may leave that one undecided, so each monitor repeats it
    undecided_ = requested_ = monitored_;
  }
  reported_ = report;
  lags_reported_at_ = now;
  return replication::report{what_.resource, what_.ordinal, std::move(report)};
}

std::optional<replication::report> replica_calls::copy_monitored(std::string_view output, instant now) {
  if (!set_) return std::nullopt;
  auto said = agents::ocf::read_replication_output(output).copy;
  said.node = self_;
  const auto found = std::ranges::find(set_->copies, self_, &replication::copy_state::node);
  auto known = found != set_->copies.end() ? *found : replication::copy_state{self_};
  if (now < progress_reported_at_ + progress_report_interval) known.percent = said.percent;
  if (said == known) return std::nullopt;
  progress_reported_at_ = now;
  return replication::report{what_.resource, what_.ordinal, std::move(said)};
}

std::optional<instant> replica_calls::position_at() const {
  return question() == log_index{} ? std::nullopt : std::optional(retry_at_);
}

std::optional<replication::report> replica_calls::position_ended(const verdict& v, std::string_view output,
                                                                 instant now) {
  replication::position_report report{question_, agents::ocf::read_replication_output(output).position, v.note};
  if (!v.good && report.error.empty()) report.error = "the action has failed";
  if (v.good && !report.value) report.error = "the agent has printed no position";
  answered_ = report.error.empty();
  retry_at_ = now + backoff_delay(first_position_retry, failures_++, max_position_retry);
  if (std::exchange(position_reported_, report) == report) return std::nullopt;
  return replication::report{what_.resource, what_.ordinal, std::move(report)};
}

} // namespace troupe::resource
