// A ticket: an operator's word (`troupe ticket grant`) without which a service does not run in this cluster. So two
// clusters may be configured alike, and one of them has the ticket.
//
// It travels as a location that forbids every node while the ticket is missing, for another list would change the
// digest of every cluster that has none. What is granted is an attribute of the cluster, which that condition asks for.
#pragma once

#include "messages/config/config.hpp"

#include <optional>
#include <string>
#include <string_view>

namespace troupe::config {

// What becomes of who runs when it is taken back. A ticket that is only needed to be promoted: stop is a demotion.
enum class ticket_loss : std::uint8_t { stop, freeze, fence };

struct ticket {
  std::string name;
  std::string what;      // needs it: a resource or a group
  bool promoted = false; // only to be promoted
  ticket_loss on_loss = ticket_loss::stop;
  bool operator==(const ticket&) const = default;
};

inline constexpr std::string_view ticket_prefix = "ticket:",
                                  without_ticket = "not ticket:"; // no other name has a colon
inline constexpr std::string_view ticket_granted = "granted", ticket_standby = "standby", ticket_revoked = "revoked";

inline std::string ticket_attribute(std::string_view name) {
  return std::string(ticket_prefix) + std::string(name);
}
// The attribute that such a name in a condition means: without what becomes of its loss. Any other is itself.
inline std::string attribute_meant(const std::string& name) {
  return name.starts_with(ticket_prefix) ? name.substr(0, name.find(':', ticket_prefix.size())) : name;
}

inline std::string_view name_of(ticket_loss l) {
  return l == ticket_loss::stop ? "stop" : l == ticket_loss::freeze ? "freeze" : "fence";
}

inline location location_of(const ticket& t) {
  auto where = std::string(without_ticket) + t.name;
  if (t.on_loss != ticket_loss::stop) where += ":" + std::string(name_of(t.on_loss));
  location l{t.what, {}, score::minus_infinity()};
  l.where = std::move(where);
  l.promoted = t.promoted;
  return l;
}

inline std::optional<ticket> ticket_in(const location& l) {
  if (!l.where.starts_with(without_ticket) || !l.weight.must_not() || !l.score_of.empty()) return std::nullopt;
  auto rest = l.where.substr(without_ticket.size());
  if (rest.find_first_of(" ()=<>!") != std::string::npos) return std::nullopt; // somebody's own condition
  ticket t{rest.substr(0, rest.find(':')), l.what, l.promoted};
  if (rest.ends_with(":freeze")) t.on_loss = ticket_loss::freeze;
  if (rest.ends_with(":fence")) t.on_loss = ticket_loss::fence;
  return t;
}

} // namespace troupe::config
