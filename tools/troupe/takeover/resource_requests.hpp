// The moves, bans and resource maintenance in a CIB. Pacemaker stores them as configuration. They become directives,
// so that the usual commands can replace and end them after the takeover. Pure.
#pragma once

#include "messages/command/command.hpp"

#include <pugixml.hpp>

namespace troupe::cli::takeover {

struct resource_request {
  command::directive directive; // it may have expired
  pugi::xml_node element;       // the rsc_location or nvpair
};

// Omits what a directive cannot express, such as a constraint that was edited by hand.
std::vector<resource_request> resource_requests_in(const pugi::xml_document& cib);

} // namespace troupe::cli::takeover
