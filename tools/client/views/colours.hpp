// Colours of a text on a terminal. What they say stands in the words as well.
#pragma once

#include "tools/client/views/show.hpp"
#include "tools/client/views/view.hpp"

#include <string>

namespace troupe::cli {

// The same table, each line in the colour of its row; none: without colours.
std::string table_of(const std::vector<table_row>& rows, const std::string& indent, const std::vector<health>& states);
std::string in_colour(health of, const std::string& text); // what is well stays as it is

} // namespace troupe::cli
