// Small files. Errors are thrown.
#pragma once

#include "tools/postgresql/settings.hpp"

namespace troupe::postgresql {

enum class durability : std::uint8_t { until_boot, synced };

[[nodiscard]] std::string read_text(const fs::path& file); // empty if it cannot be read
// Atomically, and only if the content differs. Returns whether it did. The file keeps its mode, and a new one is
// private.
bool replace_text(const fs::path& file, const std::string& text, durability how);
void sync_path(const fs::path& file_or_directory);
[[nodiscard]] std::string size_text(std::uint64_t bytes); // "120 MiB"

} // namespace troupe::postgresql
