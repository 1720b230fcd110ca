// What a report says about one agent call, in addition to its exit code.
#pragma once

#include "messages/types/time.hpp"

#include <chrono>
#include <cstdint>
#include <string>

namespace troupe::command {

inline constexpr std::size_t max_agent_output = 1024; // bytes

enum class call_end : std::uint8_t { unknown, exited, timed_out, not_installed, error };

struct call_details {
  call_end end{};
  std::chrono::milliseconds elapsed{};
  std::chrono::milliseconds interval{}; // of a monitor
  std::int32_t expected_exit_code = 0;
  std::string output{}; // the last lines; only of a failed call
  stamp served_until{}; // the last sign of health of an instance that has failed or is gone
  stamp down_by{};      // the first sign that it no longer served (feature::outage_ranges)
  bool operator==(const call_details&) const = default;
};

} // namespace troupe::command
