// The cause of a stall, for `status`, the history and the daemon's log.
#pragma once

#include "messages/consensus.hpp"

#include <string_view>

namespace troupe::consensus {

[[nodiscard]] constexpr std::string_view stall_text(stall_cause cause) {
  switch (cause) {
  case stall_cause::disk: return "writes to its data disk hang or are too slow";
  case stall_cause::network: return "it answers over UDP, but log data does not pass over TCP";
  case stall_cause::replay: return "it replays its journal after a restart";
  case stall_cause::none: break;
  }
  return {};
}

} // namespace troupe::consensus
