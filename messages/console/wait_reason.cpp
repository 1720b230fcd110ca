#include "messages/console/wait_reason.hpp"

namespace troupe::console {

std::string_view name_of(wait_reason why) {
  switch (why) {
  case wait_reason::act_open: return "act-open";
  case wait_reason::not_joined: return "not-joined";
  case wait_reason::unclean: return "unclean";
  case wait_reason::gated: return "gated";
  case wait_reason::not_probed: return "not-probed";
  case wait_reason::active_elsewhere: return "active-elsewhere";
  case wait_reason::predecessor: return "predecessor";
  case wait_reason::ordered_stop: return "ordered-stop";
  case wait_reason::kept_apart: return "kept-apart";
  case wait_reason::failed_stop: return "failed-stop";
  case wait_reason::not_touched: return "not-touched";
  case wait_reason::turn: return "turn";
  case wait_reason::notices: return "notices";
  case wait_reason::unmanaged: return "unmanaged";
  case wait_reason::not_let_in: return "not-let-in";
  case wait_reason::no_room: return "no-room";
  case wait_reason::serial: return "serial";
  case wait_reason::guest_in_use: return "guest-in-use";
  case wait_reason::guest_alive: return "guest-alive";
  case wait_reason::replaces: return "replaces";
  case wait_reason::health_check: return "health-check";
  case wait_reason::launch_fault: return "launch-fault";
  case wait_reason::lease_expired: return "lease-expired";
  case wait_reason::positions: return "positions";
  case wait_reason::demotion_notice: return "demotion-notice";
  case wait_reason::lagging: return "lagging";
  case wait_reason::alone: return "alone";
  case wait_reason::fence_ordered: return "fence-ordered";
  case wait_reason::unknown: break;
  }
  return "unknown";
}

} // namespace troupe::console
