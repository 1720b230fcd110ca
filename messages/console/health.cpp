#include "messages/console/health.hpp"

namespace troupe::console {

std::string_view name_of(fencing_state state) {
  switch (state) {
  case fencing_state::ok: return "ok";
  case fencing_state::not_configured: return "not-configured";
  case fencing_state::off: return "off";
  case fencing_state::failing: return "failing";
  case fencing_state::degraded: return "degraded";
  case fencing_state::pending: return "pending";
  case fencing_state::needs_quorum: return "needs-quorum";
  case fencing_state::in_progress: return "in-progress";
  case fencing_state::unknown: break;
  }
  return "unknown";
}

} // namespace troupe::console
