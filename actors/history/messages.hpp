// What the history is told and asked.
#pragma once

#include "actors/env/caf.hpp"
#include "actors/history/describe.hpp"
#include "messages/console/console.hpp"

#include <map>
#include <memory>
#include <vector>

namespace troupe::history {

// A command was applied, or refused. In the order of the log; one that is noted already is ignored, so that a ledger
// that reads its log anew may tell all of it again.
struct note_command {
  log_index at;
  command::command what;
  refusal refused = refusal::none;
  command_context context{};
};

// The cluster was recovered, and goes on from `at`. Before any command of that lineage, at each start of a ledger.
struct note_recovery {
  log_index at;
  stamp date;
  std::string story; // on whose word, and who is gone
};

// The ledger has continued from a snapshot, so it does not report the commands up to `at`.
struct note_snapshot {
  log_index at;
  bool at_start = false; // it is probably this node's own, whose commands were reported before the restart
};

struct ask_kept_events {}; // answered with kept_events
struct kept_events {
  std::shared_ptr<const std::vector<console::event>> events; // all that is in memory, oldest first
};

struct ask_event { // answered with found_event, from memory
  log_index index;
};
struct found_event {
  std::optional<console::event> what;
};

struct ask_entry_ages { // answered with entry_ages, from memory
  std::vector<log_index> entries;
};
struct entry_age {
  log_index index; // of the entry that was asked for, or else of the next one in memory
  duration age{};
  console::event_kind kind{};
  std::string user;
};
struct entry_ages {
  std::map<log_index, entry_age> found;
};

// Like ask_history, but also reads the files. Answered with event_list, or with an error if they cannot be searched now.
struct search_history {
  console::ask_history what;
};

struct ask_history_trouble {}; // answered with history_trouble
struct history_trouble {
  std::string why; // the entries cannot be written now; empty: they can
};

// ask_history (messages/console/console.hpp) is answered with event_list, from memory.

} // namespace troupe::history
