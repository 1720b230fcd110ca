// Reports a failed `off` while its attempt is still running. With retries, the result can take a minute.
#include "actors/fencing/device_work.hpp"

#include <algorithm>

namespace troupe::fencing {

// Only the report changes. The next update_health() replaces it, at the end of the attempt or after the next check.
void device_work::report_failed_call(instant now, outputs& out) {
  const auto* at = std::get_if<working>(&now_);
  if (at == nullptr || !at->core || at->withdrawn || at->core->off_error().empty()) return;
  if (good_ != true || !has_power_plugs(device_)) return;
  if (!reported_.plugs.emplace(at->what.target, "off failed: " + at->core->off_error()).second) return;
  check_at_ = std::min(check_at_, now + check_again);
  out.push_back(reported_);
}

} // namespace troupe::fencing
