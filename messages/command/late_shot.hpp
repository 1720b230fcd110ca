// Half of the voters shoots while there is no log, so no attempt stands for its `off`. If the voters meet again before
// that has proved anything, it may still land. The shooter says so, and the target gets no acts for `late-margin` [K7].
// It says it again while the call goes on, and when that has ended.
//
// On the wire this is the failure of attempt 0 (level 8; before, that is refused). Rejected: one word that closes the
// gate for the whole `timeout` of the device. Where a cut link has hidden both devices, nothing could start for that
// long.
#pragma once

#include "messages/command/command.hpp"

namespace troupe::command {

inline fence_failed late_shot_at(const node_name& target) {
  return {target, log_index{}, {}};
}

inline bool is_late_shot(const fence_failed& c) {
  return c.attempt == log_index{};
}

} // namespace troupe::command
