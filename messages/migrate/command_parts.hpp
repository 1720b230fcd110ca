// Values that occur in both commands and records.
#pragma once

#include "messages/command/command.hpp"
#include "messages/wire_values.hpp"

#include <legacy_command.capnp.h>

namespace troupe::legacy_parts {

inline void fill_places(capnp::List<wire::legacy_command::Placement>::Builder w,
                        const std::vector<command::placement>& places) {
  for (unsigned i = 0; i < w.size(); ++i) {
    w[i].setNode(places[i].node.text);
    w[i].setOrdinal(places[i].ordinal);
    w[i].setRole(to_wire(places[i].role));
  }
}

inline std::vector<command::placement> places_from(capnp::List<wire::legacy_command::Placement>::Reader r) {
  bounded(r.size(), config::max_nodes * config::max_instances, "places");
  std::vector<command::placement> places;
  for (auto place : r)
    places.push_back({name_from<node_name>(place.getNode(), "node"), place.getOrdinal(),
                      enum_from(place.getRole(), config::role::promoted, "role")});
  return places;
}

inline void fill_attribute(wire::legacy_command::AttributeItem::Builder w, const command::attribute_item& item) {
  w.setNode(item.node.text);
  w.setLasts(to_wire(item.lasts));
  w.setName(item.name);
  w.setIsGone(!item.value);
  w.setValue(item.value.value_or(""));
}

inline command::attribute_item attribute_from(wire::legacy_command::AttributeItem::Reader r) {
  command::attribute_item item{name_from<node_name>(r.getNode(), "node"),
                               enum_from(r.getLasts(), command::lifetime::forever, "lifetime"),
                               text_from(r.getName(), command::max_attribute_name, "attribute"), std::nullopt};
  if (!r.getIsGone()) item.value = text_from(r.getValue(), command::max_attribute_value, "value");
  return item;
}

inline void fill_calendars(wire::legacy_command::Calendars::Builder w, const command::calendars& c) {
  w.setAhead(c.ahead.count());
  auto off = w.initOff(list_size(c.off));
  for (unsigned i = 0; i < off.size(); ++i) {
    off[i].setNode(c.off[i].node.text);
    off[i].setBy(c.off[i].by.count());
  }
}

inline command::calendars calendars_from(wire::legacy_command::Calendars::Reader r) {
  command::calendars c{std::chrono::milliseconds{r.getAhead()}, {}};
  bounded(r.getOff().size(), config::max_nodes, "calendars");
  for (auto off : r.getOff())
    c.off.push_back({name_from<node_name>(off.getNode(), "node"), std::chrono::milliseconds{off.getBy()}});
  return c;
}

inline void fill_planned(wire::legacy_command::Planned::Builder w, const command::planned& p) {
  fill_places(w.initStarting(list_size(p.starting)), p.starting);
  fill_places(w.initStopping(list_size(p.stopping)), p.stopping);
  fill_places(w.initPromoting(list_size(p.promoting)), p.promoting);
  fill_places(w.initDemoting(list_size(p.demoting)), p.demoting);
}

inline command::planned planned_from(wire::legacy_command::Planned::Reader r) {
  return {places_from(r.getStarting()), places_from(r.getStopping()), places_from(r.getPromoting()),
          places_from(r.getDemoting())};
}

} // namespace troupe::legacy_parts
