// One line of the history file: a checksum, "v2", and NAME=VALUE fields, all separated by tabs. The first `kind` field
// begins the data of the entry, and each further one begins a part. Empty fields are omitted, a list repeats its name,
// and a reader skips names that it does not know. Tabs, newlines and backslashes in values are escaped.
//
// Lines of released versions have nine positional fields and are still read. A released daemon skips "v2" lines as
// damaged, and fills its history again from the replicated log.
#pragma once

#include "messages/events/event.hpp"

#include <optional>

namespace troupe::history {

std::string line_of(const console::event& e);                    // with its newline; `what` is not stored
std::optional<console::event> parse_line(std::string_view line); // without its newline

// A copy of an older entry at the head of a file. It has the field `carried`, which released versions skip.
std::string carried_line_of(const console::event& e);
bool is_carried(std::string_view line);
// The first entry after some that this node has missed. It has the field `after_gap`, which released versions skip.
std::string line_after_gap(const console::event& e);
bool is_after_gap(std::string_view line);
// Of the format with named fields. Does not check the line.
bool has_named_fields(std::string_view line);

} // namespace troupe::history
