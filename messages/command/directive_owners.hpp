// The owners that are shown for directives which the cluster issues. Released versions store and print these names.
#pragma once

#include "messages/command/command.hpp"
#include "messages/command/directive_origin.hpp"

namespace troupe::command {

inline constexpr const char* on_fail_owner = "on-fail";
inline constexpr const char* on_twice_owner = "on-twice";

} // namespace troupe::command

namespace troupe::compat {

// Levels up to 9 and released daemons have no field for the origin, so it is derived when their data is read.
template <class Directive>
command::directive_origin implied_origin(command::directive_kind kind, const std::string& subject, const Directive& d) {
  using command::directive_kind;
  using command::origin_kind;
  if (d.owner == command::on_fail_owner || d.owner == command::on_twice_owner) return {origin_kind::failure_policy};
  if (kind == directive_kind::standby && d.owner == subject) return {origin_kind::node_shutdown};
  if (kind == directive_kind::maintenance && !d.ticket.empty()) return {origin_kind::ticket, d.ticket};
  const bool locked = kind == directive_kind::target_role && d.owner == command::lock_owner && !d.to.empty();
  return {locked ? origin_kind::shutdown_lock : origin_kind::operator_request};
}

} // namespace troupe::compat
