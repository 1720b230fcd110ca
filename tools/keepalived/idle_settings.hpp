// Settings that have no effect in Keepalived either. To omit them changes nothing, so they are not differences.
#pragma once

#include "tools/keepalived/syntax.hpp"

namespace troupe::keepalived {

[[nodiscard]] bool has_virtual_servers(const std::vector<statement>& file);

// Removes the settings for mail if none is sent, and those for IPVS if there is no virtual server. Each gets a note.
void remove_idle_settings(std::vector<statement>& file, notes& found);

} // namespace troupe::keepalived
