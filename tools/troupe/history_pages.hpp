// Reads more history entries than one answer of the daemon holds.
#pragma once

#include "tools/client/ask.hpp"

namespace troupe::cli {

inline constexpr std::size_t all_entries = SIZE_MAX; // the size of the history's files limits them

struct history_query {
  console::event_filter filter{};
  std::size_t last = all_entries; // the newest matches
  log_index after{};              // only newer entries
  bool only_requests = false;     // of users, including refused ones
};

struct history_pages {
  std::vector<console::event> events{};  // oldest first
  std::optional<stamp> missing_before{}; // older matches may exist
};

std::expected<history_pages, no_answer> read_history(const talk_options& o, history_query query);

} // namespace troupe::cli
