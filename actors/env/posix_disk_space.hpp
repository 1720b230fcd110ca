// Measures free disk space on a separate thread, because statvfs() can block on a hung filesystem.
#pragma once

#include "actors/env/disk_space.hpp"

#include <string>

namespace troupe::env {

// Each call of the reader also requests the next measurement. The thread ends with the last copy of the reader.
[[nodiscard]] disk_space_reader watch_disk_space(std::string directory);

} // namespace troupe::env
