// Values that occur in both commands and records.
#pragma once

#include "messages/command/command.hpp"
#include "messages/wire_values.hpp"

#include <level_8_command.capnp.h>

namespace troupe::level_8_parts {

inline std::vector<command::placement> places_from(capnp::List<wire::level_8_command::Placement>::Reader r) {
  bounded(r.size(), config::max_nodes * config::max_instances, "places");
  std::vector<command::placement> places;
  for (auto place : r)
    places.push_back({name_from<node_name>(place.getNode(), "node"), place.getOrdinal(),
                      enum_from(place.getRole(), config::role::promoted, "role")});
  return places;
}

inline command::attribute_item attribute_from(wire::level_8_command::AttributeItem::Reader r) {
  command::attribute_item item{name_from<node_name>(r.getNode(), "node"),
                               enum_from(r.getLasts(), command::lifetime::forever, "lifetime"),
                               text_from(r.getName(), command::max_attribute_name, "attribute"), std::nullopt};
  if (!r.getIsGone()) item.value = text_from(r.getValue(), command::max_attribute_value, "value");
  return item;
}

inline command::calendars calendars_from(wire::level_8_command::Calendars::Reader r) {
  command::calendars c{std::chrono::milliseconds{r.getAhead()}, {}};
  bounded(r.getOff().size(), config::max_nodes, "calendars");
  for (auto off : r.getOff())
    c.off.push_back({name_from<node_name>(off.getNode(), "node"), std::chrono::milliseconds{off.getBy()}});
  return c;
}

inline command::planned planned_from(wire::level_8_command::Planned::Reader r) {
  return {places_from(r.getStarting()), places_from(r.getStopping()), places_from(r.getPromoting()),
          places_from(r.getDemoting())};
}

// The note of a maintenance that the revocation of a ticket has caused names the ticket. Empty: this note names none.
inline std::string ticket_in_note(command::directive_kind kind, const std::string& note) {
  auto begin = note.find(' ') + 1;
  auto name = note.substr(begin, note.find(' ', begin) - begin);
  const bool matches = kind == command::directive_kind::maintenance && note == "ticket " + name + " was taken back";
  return matches ? name : std::string();
}

} // namespace troupe::level_8_parts
