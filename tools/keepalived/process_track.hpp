// A vrrp_track_process as a track that runs pgrep.
#pragma once

#include "tools/keepalived/settings.hpp"

namespace troupe::keepalived {

// Without its weight. A reversed track holds while no such process runs. Nothing if it cannot be converted.
[[nodiscard]] std::optional<config::track> process_track(const process& p, bool reversed, notes& found);

} // namespace troupe::keepalived
