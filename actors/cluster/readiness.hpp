// Readiness: an instance with a health check is ready when that check has passed.
//
// Until then it is `running` with a `check_wait`, and has no open action. So it can be stopped at any time, and the
// wait survives a new session. Only its node ends the wait: it reports that the check has passed or has timed out.
#pragma once

#include "messages/command/records.hpp"

namespace troupe::cluster {

inline bool has_check(const config::resource& r, config::role role) {
  return r.check && r.check->only_in.value_or(role) == role;
}

// nullptr: the instance is ready, or is not running.
inline const check_wait* check_wait_of(const holder& h) {
  const auto* up = std::get_if<running>(&h.now);
  return up != nullptr && up->unready ? &*up->unready : nullptr;
}

// The action whose result depends on the check. Other waits concern an instance that may already have been serving.
inline std::optional<config::action> action_of(command::check_after after) {
  if (after == command::check_after::start) return config::action::start;
  if (after == command::check_after::promote) return config::action::promote;
  return std::nullopt;
}

// The start or promotion that has succeeded for the agent and still waits for the check.
inline std::optional<config::action> unconfirmed_action(const holder& h) {
  const auto* wait = check_wait_of(h);
  return wait != nullptr ? action_of(wait->after) : std::nullopt;
}

// The open action, or else the unconfirmed one.
inline std::optional<config::action> unfinished_action(const holder& h) {
  return h.open ? std::optional(h.open->action) : unconfirmed_action(h);
}

inline bool is_ready(const holder& h) {
  const auto* up = std::get_if<running>(&h.now);
  return up != nullptr && up->healthy && !up->unready;
}

} // namespace troupe::cluster
