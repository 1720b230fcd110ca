// troupe apply --add: the sections of a file, added to the active configuration.
#pragma once

#include "tools/troupe/change.hpp"

namespace troupe::cli {

// Shows the plan and asks, like `troupe set`. Returns an exit status.
int add_sections(const change_options& o);

} // namespace troupe::cli
