#include "actors/alerts/masked_event.hpp"

#include "actors/cluster/reports/known_secrets.hpp"

namespace troupe::alerts {

agents::alert::event masked_event(agents::alert::event e, const conf::secrets& known) {
  if (auto value = e.facts.find("attribute_value"); value != e.facts.end() && !value->second.empty()) {
    const auto shown = cluster::masked_attribute(e.facts.at("attribute_name"), value->second);
    if (shown != value->second) {
      conf::secrets own;
      own.learn_value(value->second, shown);
      e.text = own.masked_values_in(e.text);
    }
    value->second = known.masked_values_in(shown);
  }
  if (auto description = e.facts.find("desc"); description != e.facts.end())
    description->second = known.masked(description->second);
  e.text = known.masked(e.text);
  return e;
}

} // namespace troupe::alerts
