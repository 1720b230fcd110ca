// One line of the history file: a checksum, "v2", and NAME=VALUE fields, all separated by tabs. The first `kind` field
// begins the data of the entry, and each further one begins a part. Empty fields are omitted, a list repeats its name,
// and a reader skips names that it does not know. Tabs, newlines and backslashes in values are escaped.
//
// A file can still have lines without named fields. The program supplies their reader (tools/migrate/old_history.hpp).
#pragma once

#include "messages/events/event.hpp"

#include <functional>
#include <optional>

namespace troupe::history {

// Reads a whole line without named fields, whose checksum is correct. Called from several threads. Without such a
// reader, those lines count as damaged.
using old_line_reader = std::function<std::optional<console::event>(std::string_view line)>;

std::string line_of(const console::event& e); // with its newline; `what` is not stored
// The line has no newline.
std::optional<console::event> parse_line(std::string_view line, const old_line_reader& read_old = {});

// A copy of an older entry at the head of a file. It has the field `carried`.
std::string carried_line_of(const console::event& e);
bool is_carried(std::string_view line);
// The first entry after some that this node has missed. It has the field `after_gap`.
std::string line_after_gap(const console::event& e);
bool is_after_gap(std::string_view line);
// Of the format with named fields. Does not check the line.
bool has_named_fields(std::string_view line);

namespace lines {

// An empty text has no pieces.
std::vector<std::string_view> split(std::string_view text, char separator);
// Unset: the text is malformed, or the result has more than `max` bytes.
std::optional<std::string> unescaped(std::string_view text, std::size_t max);

} // namespace lines

} // namespace troupe::history
