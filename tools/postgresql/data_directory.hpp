// What the data directory says without a server, and what the agent keeps beside it.
#pragma once

#include "tools/postgresql/settings.hpp"

#include <vector>

namespace troupe::postgresql {

inline constexpr std::size_t max_kept_directories = 3;                // then an operator must delete one
inline constexpr std::size_t max_kept_wal = 5;                        // then the oldest is deleted
inline constexpr std::uint64_t spare_room = std::uint64_t{64} << 20U; // that a copy leaves free

// The agent has taken the directory over. It is a prefix of the primary's data of this promotion.
struct origin {
  std::string promotion = "0", last_break = "0";
};
[[nodiscard]] std::optional<origin> origin_of(const settings& set);
void record_origin(const settings& set, const fs::path& data, const origin& followed);

// It exists while the data directory is between two states, and is useless if that is interrupted.
[[nodiscard]] fs::path rewind_marker(const settings& set);

[[nodiscard]] bool has_data(const settings& set);
// A database, a table or a large object that `initdb` has not made.
[[nodiscard]] bool has_user_data(const settings& set);
[[nodiscard]] bool has_unlogged_data(const settings& set);
[[nodiscard]] std::uint64_t system_identifier(const settings& set);
[[nodiscard]] std::uint32_t newest_timeline(const settings& set); // by the history files
[[nodiscard]] std::uint64_t free_room(const settings& set);

// Directories DATA.KIND-NUMBER, the oldest first. The kinds are "kept" and "wal".
[[nodiscard]] std::vector<fs::path> kept_paths(const settings& set, const std::string& kind);
[[nodiscard]] fs::path next_kept_path(const settings& set, const std::string& kind);

} // namespace troupe::postgresql
