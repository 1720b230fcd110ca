#include "tools/postgresql/lineage.hpp"

#include "messages/types/text.hpp"

#include <fmt/format.h>

namespace troupe::postgresql {

std::optional<lsn> parse_lsn(std::string_view text) {
  const auto halves = split_fields(text, "/");
  if (halves.size() != 2) return std::nullopt;
  const auto high = parse_integer<std::uint32_t>(halves[0], 16), low = parse_integer<std::uint32_t>(halves[1], 16);
  return high && low ? std::optional(lsn{*high} << 32U | *low) : std::nullopt;
}

std::string history_file(std::uint32_t timeline) {
  return fmt::format("{:08X}.history", timeline);
}

std::optional<lsn> segment_begin(std::string_view file, std::uint64_t segment_size) {
  if (file.size() != 24) return std::nullopt;
  const auto high = parse_integer(file.substr(8, 8), 16), low = parse_integer(file.substr(16), 16);
  return high && low ? std::optional((*high << 32U) + *low * segment_size) : std::nullopt;
}

// A line of a history file has a timeline, its end, and a reason.
static std::optional<lsn> end_of_timeline(std::string_view history, std::uint32_t timeline) {
  for (const auto line : split_fields(history, "\n"))
    if (const auto words = split_fields(line, "\t"); words.size() >= 2 && parse_integer(words[0]) == timeline)
      return parse_lsn(words[1]);
  return std::nullopt;
}

repair needed_repair(const local_copy& own, const primary_copy& primary) {
  using enum repair::kind;
  if (own.system != primary.system) return {copy, "it is another database"};
  // Two promotions can choose the same number for their timelines. pg_rewind would not notice.
  const auto end = own.timeline == primary.timeline ? primary.end : end_of_timeline(primary.history, own.timeline);
  if (!end || own.newest_history != primary.same_history || (own.timeline == primary.timeline && own.end > *end))
    return {copy, "its timeline is not one of the primary's"};
  if (own.end > *end && !own.has_seen_break) return {copy, "it may have confirmed commits that the primary lacks"};
  if (std::min(own.end, *end) < primary.oldest) return {copy, "the primary no longer has the WAL that it needs"};
  return own.end > *end ? repair{rewind, "it has unconfirmed changes that the primary lacks", *end} : repair{};
}

} // namespace troupe::postgresql
