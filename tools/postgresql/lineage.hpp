// Whether a copy of the data can follow the primary, by the timelines and WAL positions of both. Pure.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace troupe::postgresql {

using lsn = std::uint64_t;

[[nodiscard]] std::optional<lsn> parse_lsn(std::string_view text); // "16/B374D848"
[[nodiscard]] std::string history_file(std::uint32_t timeline);
// Where a WAL file begins. Unset for any other file of pg_wal.
[[nodiscard]] std::optional<lsn> segment_begin(std::string_view file, std::uint64_t segment_size);

struct local_copy {
  std::uint64_t system = 0;
  std::uint32_t timeline = 0;
  lsn end = 0;                  // of the last record
  std::string newest_history{}; // the content of its history file with the highest number
  bool has_seen_break = true;   // it has followed a primary since the last promotion that may have lost commits
};

struct primary_copy {
  std::uint64_t system = 0;
  std::uint32_t timeline = 0;
  lsn end = 0;
  lsn oldest = 0;             // the begin of its oldest WAL file
  std::string history{};      // of its timeline
  std::string same_history{}; // its file with the number of the copy's newest one
};

struct repair {
  enum class kind : std::uint8_t { none, rewind, copy };
  kind needed{};
  std::string why{};
  lsn fork = 0; // of a rewind
};

[[nodiscard]] repair needed_repair(const local_copy& own, const primary_copy& primary);

} // namespace troupe::postgresql
