// Parts of a node's report: health checks and the status of the host.
#pragma once

#include "messages/types/ids.hpp"

#include <cstdint>
#include <string>
#include <vector>

namespace troupe::command {

// The event after which an instance must pass its health check.
enum class check_after : std::uint8_t {
  start,
  promote,
  reload,
  unit_restart, // systemd restarted the unit without the cluster
  discovery,    // a probe found the instance running
};

enum class check_result : std::uint8_t { pending, passed, failed };

inline constexpr std::size_t max_late_monitors = 16; // names in one host_status

// What keeps a node from running or monitoring resources.
struct host_status {
  std::string launch_error{};                 // why agents cannot be launched; empty: they can
  std::vector<resource_name> late_monitors{}; // sorted
  std::uint32_t more_late_monitors = 0;       // omitted from the list
  bool operator==(const host_status&) const = default;
};

} // namespace troupe::command
