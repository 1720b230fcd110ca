// Whether the text of a finding omits the agent's exit code.
#pragma once

#include "messages/findings/finding.hpp"

namespace troupe::console {

// Exit code 1 of an agent only means "failed". Beside a cause, it is mistaken for the exit code of the service.
inline bool cause_says_all(const finding& f) {
  return f.exit_code == 1 && !f.cause.empty() && !f.result.ends_with(f.cause);
}

} // namespace troupe::console
