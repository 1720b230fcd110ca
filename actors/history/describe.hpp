// A command of the log in one line, for people. Pure.
#pragma once

#include "messages/console/console.hpp"

namespace troupe::history {

std::string describe(const command::body& what); // at most max_shown bytes
bool is_for_people(const command::command& c);   // false: only bookkeeping, which no history has
console::event event_of(log_index at, const command::command& c, refusal refused);

} // namespace troupe::history
