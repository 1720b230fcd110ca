// A vrrp_script as a track that runs the same program in the same way.
#pragma once

#include "tools/keepalived/settings.hpp"

namespace troupe::keepalived {

// Without its weight. A reversed track holds while the script fails. Nothing if the script cannot be converted.
[[nodiscard]] std::optional<config::track> script_track(const script& s, const settings& node, bool reversed,
                                                        notes& found);

} // namespace troupe::keepalived
