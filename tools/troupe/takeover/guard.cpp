#include "tools/troupe/takeover/guard.hpp"

#include "actors/env/posix_pacemaker.hpp"
#include "tools/troupe/takeover/pacemaker_control.hpp"

namespace troupe::cli::takeover {

result<void> check_pacemaker_inactive() {
  if (env::detect_pacemaker().running.empty()) return {};
  std::string state = "Pacemaker manages resources on this node";
  try {
    const auto cib = live_cib();
    const bool empty = parse_xml(cib).select_nodes("/cib/configuration/resources/*").empty();
    if (empty || is_in_maintenance(cib, current_date())) return {};
  } catch (const step_failure& e) {
    state = std::string("Pacemaker is running on this node, and its CIB cannot be read (") + e.what() + ")";
  }
  return failure("refused: " + state +
                 ". Two cluster managers would start resources twice. Run `troupe takeover` to replace Pacemaker, or "
                 "stop it first.");
}

} // namespace troupe::cli::takeover
