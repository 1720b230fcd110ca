// What a command waits for. The daemon decides whether that is reached (actors/console/waits/settled.hpp).
#pragma once

#include "messages/console/status_rows.hpp"
#include "tools/client/settle/poll.hpp"

#include <set>

namespace troupe::cli::settle {

using console::assess_quorum, console::is_named;

struct goal {
  std::vector<std::string> names{};           // resources, groups or nodes; with no names and no requests: everything
  std::vector<command::directive> requests{}; // whose results are expected
  bool repairs_all = false;                   // older problems count too
  std::set<resource_name> may_stop{};         // it is no failure if these cannot run
  bool confirms_off = false;                  // a fence request is an operator's confirmation, which no device acts on
  // The stops that a change implies, such as a removal. They are awaited like those among `requests`.
  std::vector<command::directive> stops{};
};

// The request that would stop the resource or group, or only its promoted role.
inline command::directive stop_of(const std::string& subject, bool only_promoted = false) {
  if (only_promoted) return {.kind = command::directive_kind::ban, .subject = subject, .role = config::role::promoted};
  return {.kind = command::directive_kind::target_role, .subject = subject, .role = config::role::stopped};
}

console::settle_question question_for(const goal& wanted);

} // namespace troupe::cli::settle
