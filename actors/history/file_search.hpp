// Searches the history's two files. Their size bounds the work, which is too much for the event loop's thread. Pure.
#pragma once

#include "actors/env/disk.hpp"
#include "actors/history/history_file.hpp"

namespace troupe::history {

struct file_search {
  std::size_t count = 0;
  console::event_filter filter;
  std::vector<console::event> recent; // the matches in memory, oldest first; the files may lack some
  log_index recent_from;              // the first entry in memory
  std::optional<stamp> gap_end{};
};

file_search begin_search(const history_book& book, std::size_t count, const console::event_filter& filter);

// `files` is the answer to history_book::read().
console::event_list search_files(const file_search& asked, const env::disk_answer& files,
                                 const old_line_reader& read_old = {});

} // namespace troupe::history
