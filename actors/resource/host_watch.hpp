// Whether this node can launch agents, and runs its monitors in time. Pure.
//
// A node without resources launches nothing, so a trivial program is launched now and then. Otherwise a spare node
// would show its fault only during a failover.
#pragma once

#include "actors/resource/wanted.hpp"

namespace troupe::resource {

inline constexpr const char* launch_test_program = "/bin/true";
inline constexpr const char* launch_test_slice = "host::launch"; // no resource has this name
inline constexpr duration launch_test_timeout = std::chrono::seconds{10};
inline constexpr duration launch_test_interval = std::chrono::seconds{20};
inline constexpr duration launch_retry_pause = std::chrono::seconds{1};
// A fault has ended when no launch has failed for this long.
inline constexpr duration launch_fault_lingers = std::chrono::seconds{3};
// After this time, an operation that others wait for has failed.
inline constexpr duration launch_patience = std::chrono::seconds{30};
// A monitor is late when it has waited this long for its turn. A reported list stands for as long.
inline constexpr duration monitor_is_late_after = std::chrono::seconds{5};
inline constexpr duration late_monitor_scan = std::chrono::seconds{1};

class host_watch {
public:
  // True: launch the test program now, and call test_ended().
  bool begin_test(instant now);
  void test_ended(const std::optional<std::string>& error, instant now);
  void launch_failed(const std::string& error, instant now);

  // True: call set_late_monitors(). `any_waiting`: an operation is waiting for its turn, or a monitor has timed out.
  bool late_monitors_due(bool any_waiting, instant now);
  void set_late_monitors(const std::set<resource_name>& late, instant now);

  [[nodiscard]] const command::host_status& status() const { return status_; }
  [[nodiscard]] std::optional<instant> next_deadline() const;

private:
  command::host_status status_;
  instant test_at_{};
  bool testing_ = false;
  instant failed_at_{};
  std::optional<instant> late_at_;
};

} // namespace troupe::resource
