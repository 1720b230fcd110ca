// An older daemon skips an import, and would go on with its own state. So it must get nothing chosen after one.
//
// A quorum has accepted each chosen import, and none of its members votes for an older daemon from then on. The links
// refuse such a peer too, but only when the import has been applied. Nor can a member be downgraded: before it accepts
// an import, it marks its data folder (replica_settings::before_import). Pure.
#pragma once

#include "actors/consensus/replica_log.hpp"
#include "messages/command/command_pieces.hpp"
#include "messages/level.hpp"

#include <algorithm>

namespace troupe::consensus {

// `level` is that of the cluster after the slot `applied`.
inline bool withholds_vote(const replica_log& log, slot_number applied, std::uint32_t level, std::uint32_t sender_level,
                           const message_body& request) {
  if (sender_level >= known_level) return false;
  if (!std::holds_alternative<prepare>(request) && !std::holds_alternative<accept>(request)) return false;
  return sender_level < level || applied < log.snapshot_slot() ||
         std::any_of(
             log.from(applied.next()), log.end(),
             [](const auto& slot) {
               return std::ranges::any_of(slot.second.value->commands, command::is_import_piece);
             });
}

} // namespace troupe::consensus
