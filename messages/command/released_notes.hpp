// Sentences that levels up to 8 store in place of a field. They enter digests, so they are frozen.
#pragma once

#include "messages/command/records.hpp"

namespace troupe::compat {

inline std::string probe_note(const command::probed& probe) {
  return probe.found == command::finding::failed ? "found failed" : "found when it was looked for";
}

inline std::string shutdown_lock_note(const node_name& node) {
  return "it waits for " + node.text;
}

// A released `troupe ticket` recognizes the maintenance that it has requested by this note.
inline std::string ticket_note(const std::string& ticket) {
  return "ticket " + ticket + " was taken back";
}
// Empty: the note names no ticket.
inline std::string ticket_in_note(command::directive_kind kind, const std::string& note) {
  auto begin = note.find(' ') + 1;
  auto name = note.substr(begin, note.find(' ', begin) - begin);
  return kind == command::directive_kind::maintenance && note == ticket_note(name) ? name : std::string();
}

} // namespace troupe::compat
