// The argument of --since. Pure.
#pragma once

#include "messages/types/result.hpp"
#include "messages/types/time.hpp"

namespace troupe::cli {

// A time before `now` ("90m", "2d"), "today", "yesterday", or a date with an optional time and offset. Dates are in
// UTC by default, as the history prints them.
result<stamp> parse_since(const std::string& text, stamp now);

} // namespace troupe::cli
