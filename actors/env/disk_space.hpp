// The free space of the filesystem that holds the data directory.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>

namespace troupe::env {

struct disk_space {
  std::uint64_t total_bytes = 0;
  std::uint64_t free_bytes = 0;               // without the blocks that are reserved for root
  std::optional<std::uint64_t> free_inodes{}; // unset: the filesystem has no limit
};

// Returns the latest measurement without blocking, or nothing if there is none.
using disk_space_reader = std::function<std::optional<disk_space>()>;

} // namespace troupe::env
