// Detects Pacemaker from /proc and systemd's configuration, without running a program.
#pragma once

#include "actors/env/pacemaker_presence.hpp"

namespace troupe::env {

// May block. Processes in containers do not count.
[[nodiscard]] pacemaker_presence detect_pacemaker();

// Repeats the detection on a separate thread, at most once in ten seconds.
[[nodiscard]] pacemaker_reader watch_pacemaker();

} // namespace troupe::env
