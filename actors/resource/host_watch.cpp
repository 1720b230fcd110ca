#include "actors/resource/host_watch.hpp"

#include "agents/text.hpp"

namespace troupe::resource {

bool host_watch::begin_test(instant now) {
  if (testing_ || now < test_at_) return false;
  testing_ = true;
  return true;
}

void host_watch::test_ended(const std::optional<std::string>& error, instant now) {
  testing_ = false;
  if (error) launch_failed(*error, now);
  if (now >= failed_at_ + launch_fault_lingers) status_.launch_error.clear();
  test_at_ = now + (status_.launch_error.empty() ? launch_test_interval : launch_retry_pause);
}

// The first error is kept, so that a lasting fault causes one report.
void host_watch::launch_failed(const std::string& error, instant now) {
  failed_at_ = now;
  test_at_ = std::min(test_at_, now + launch_retry_pause);
  if (status_.launch_error.empty()) status_.launch_error = error.empty() ? "unknown error" : agents::sentence(error);
}

bool host_watch::late_monitors_due(bool any_waiting, instant now) {
  if (!any_waiting && status_.late_monitors.empty()) late_at_.reset();
  if (any_waiting && !late_at_) late_at_ = now + monitor_is_late_after;
  return late_at_ && now >= *late_at_;
}

void host_watch::set_late_monitors(const std::set<resource_name>& late, instant now) {
  status_.late_monitors.assign(late.begin(), late.end());
  status_.late_monitors.resize(std::min(late.size(), command::max_late_monitors));
  status_.more_late_monitors = static_cast<std::uint32_t>(late.size() - status_.late_monitors.size());
  late_at_ = now + (late.empty() ? late_monitor_scan : monitor_is_late_after);
}

std::optional<instant> host_watch::next_deadline() const {
  if (testing_) return late_at_;
  return std::min(test_at_, late_at_.value_or(test_at_));
}

} // namespace troupe::resource
