#include "messages/events/event_fields.hpp"

#include "messages/events/text.hpp"

namespace troupe::console {

void fields(wire_fields& w, event_data& x) {
  for_each_event_field(x, [&]<class Value>(const char*, const char* name, Value& value) {
    if constexpr (std::is_enum_v<Value>) {
      auto number = to_wire(value);
      w(name, number);
      if (w.reads() && number < value_names(value).size()) value = static_cast<Value>(number);
    } else if (w.reads() || value != Value{}) {
      w(name, value);
    }
  });
}

void typed_fields(wire_fields& w, event& x) {
  w("data", x.data);
  w("parts", x.parts, max_event_parts);
  w("partsLeftOut", x.parts_left_out);
}

void complete_received(std::vector<event>& events) {
  auto is_unlinked = [](const event_data& d) {
    return d.kind == event_kind::action_result && d.action == event_action::none;
  };
  std::vector<event> requests;
  for (const auto& e : events)
    if (e.data.kind == event_kind::action_requested) requests.push_back({.index = e.index, .data = e.data});
  std::ranges::sort(requests, {}, &event::index);
  for (auto& e : events) {
    auto before = std::ranges::count_if(e.parts, is_unlinked);
    if (before == 0) continue;
    link_results(e, requests);
    if (std::ranges::count_if(e.parts, is_unlinked) < before) e.what = text_of(e);
  }
}

} // namespace troupe::console
