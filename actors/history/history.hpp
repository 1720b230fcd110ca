// The history: what happened, when, by whom and why, for people. An actor beside the ledger: it writes what it is
// told to files of its own and answers from memory; only a search reads
// them again. A disk that fails it costs nothing else, and the request is retried.
#pragma once

#include "actors/env/env.hpp"
#include "actors/history/history_file.hpp"
#include "actors/history/messages.hpp"
#include "actors/watching/observed.hpp"

namespace troupe::history {

inline constexpr std::size_t max_waiting_searches = 16;

struct waiting_search {
  console::ask_history what;
  caf::strong_actor_ptr asker;
  caf::response_promise promise;
};

struct history_state {
  env::environment* env = nullptr;
  watching::directory_ptr directory;
  old_line_reader read_old;
  std::deque<waiting_search> searches; // the first one is in progress, so the files are in memory only once
  history_book book;
  bool is_read = false;       // nothing is written before that, because it would overwrite the file
  std::string failed;         // the last error of the disk; empty: the last request has succeeded
  std::uint32_t failures = 0; // in a row
  bool pausing = false;       // before the next attempt
};
using history_actor = caf::stateful_actor<history_state, watching::observed<caf::event_based_actor>>;

caf::behavior history(history_actor* self, env::environment* env, const watching::directory_ptr& directory,
                      old_line_reader read_old);

} // namespace troupe::history
