// The owners of directives which the cluster issues. The state stores these names, so they must not change.
#pragma once

#include "messages/command/command.hpp"
#include "messages/command/directive_origin.hpp"

namespace troupe::command {

inline constexpr const char* on_fail_owner = "on-fail";
inline constexpr const char* on_twice_owner = "on-twice";

// The origin of a stored directive that names none. The encoder omits an origin that equals this one, so the result
// is part of the digest.
template <class Directive>
directive_origin implied_origin(directive_kind kind, const std::string& subject, const Directive& d) {
  if (d.owner == on_fail_owner || d.owner == on_twice_owner) return {origin_kind::failure_policy};
  if (kind == directive_kind::standby && d.owner == subject) return {origin_kind::node_shutdown};
  if (kind == directive_kind::maintenance && !d.ticket.empty()) return {origin_kind::ticket, d.ticket};
  const bool locked = kind == directive_kind::target_role && d.owner == lock_owner && !d.to.empty();
  return {locked ? origin_kind::shutdown_lock : origin_kind::operator_request};
}

} // namespace troupe::command
