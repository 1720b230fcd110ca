// Reports a statement that has no counterpart in the result: as not needed, or as a difference.
#pragma once

#include "tools/keepalived/syntax.hpp"

namespace troupe::keepalived {

// A block is reported once, at its first line. An unknown keyword is a difference.
void report_unconverted(const statement& s, notes& found);

} // namespace troupe::keepalived
