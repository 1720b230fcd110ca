// Reads the history lines that daemons up to level 8 wrote: a checksum and nine positional fields, with the entry as an
// English sentence. A cluster of any level can still have them, because the history files are never rewritten.
//
// The patterns are frozen. A sentence that matches none becomes the `cause` of the kind `other`.
#pragma once

#include "messages/events/event.hpp"

#include <optional>

namespace troupe::migrate {

// A history::old_line_reader. history::parse_line() checks the checksum and the limits of the entry.
std::optional<console::event> read_old_history(std::string_view line);

} // namespace troupe::migrate
