// A resource that needs a ticket runs only while an operator has granted the ticket to this cluster
// (`troupe ticket grant`). Two clusters can then have the same configuration, with the ticket granted to one of them.
#pragma once

#include "messages/config/config.hpp"

#include <string>
#include <string_view>

namespace troupe::config {

inline constexpr std::string_view ticket_prefix = "ticket:"; // in a condition; no attribute name has a colon

inline std::string ticket_attribute(std::string_view name) {
  return std::string(ticket_prefix) + std::string(name);
}
// The attribute that such a name in a condition means: without what becomes of its loss. Any other is itself.
inline std::string attribute_meant(const std::string& name) {
  return name.starts_with(ticket_prefix) ? name.substr(0, name.find(':', ticket_prefix.size())) : name;
}

// A ticket can also be written as a location with `where = "not ticket:NAME"` and a score of -infinity.
location ticket_as_location(const ticket& t);
// Replaces each location of exactly that form with its ticket.
void convert_ticket_locations(cluster& c);

} // namespace troupe::config
