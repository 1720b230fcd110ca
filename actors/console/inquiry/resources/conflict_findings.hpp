// Conflicts in the active configuration (conf/conflicts/conflicts.hpp), which an older version has accepted. Only those
// that need no agent metadata are found, so all nodes report the same. Pure.
#pragma once

#include "messages/config/config.hpp"
#include "messages/findings/finding.hpp"

namespace troupe::console {

void add_conflicts(std::vector<finding>& out, const config::cluster& c);

} // namespace troupe::console
