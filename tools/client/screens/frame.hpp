// Where the parts of the screen are. For the two files that draw it and move on it.
#pragma once

#include "tools/client/screens/screen.hpp"

namespace troupe::screens {

// Room for the rows of a page: what the two lines above, the two below and the part aside leave.
extent body_of(extent size, const place& p);
// Which row is chosen: the one that was, or the first that can be; rows.size(): none can.
std::size_t chosen_row(const std::vector<row>& rows, const place& p);
// The body's first line, so that this row is seen: as before, if that will do.
std::size_t top_for(const std::vector<row>& rows, std::size_t chosen, std::size_t top, std::size_t room);

} // namespace troupe::screens
