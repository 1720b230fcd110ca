// Checks what the new manager will need, while the old one is still in control. These functions change nothing. They
// add blockers, differences and the new manager's plan to the session.
#pragma once

#include "tools/troupe/takeover/session.hpp"

namespace troupe::cli::takeover {

// `cib` is the live CIB. Also chooses the session's `bans`.
void check_takeover(session& s, const config::cluster& target, const std::string& cib);
void check_handback(session& s);

} // namespace troupe::cli::takeover
