// Levels up to 8 store the cause of some ends of a fence attempt as a sentence in its note.
#pragma once

#include "messages/command/records.hpp"

namespace troupe::cluster::legacy {

inline std::string attempt_note(const attempt& a) {
  if (a.ended == attempt::end::executor_lost) return "the executor's session is over";
  if (!a.by_operator) return a.note;
  return a.ended == attempt::end::proved ? "an operator's word" : "the order was taken back";
}
// The inverse: `stored.note` is the result of attempt_note().
inline attempt typed_attempt(const attempt& stored) {
  auto typed = stored;
  typed.note.clear();
  typed.by_operator = stored.ended != attempt::end::executor_lost;
  return attempt_note(typed) == stored.note ? typed : stored;
}

} // namespace troupe::cluster::legacy
