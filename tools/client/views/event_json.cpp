#include "tools/client/views/event_json.hpp"

#include "messages/events/text.hpp"
#include "tools/client/views/show.hpp"

namespace troupe::cli {

namespace event_json_detail {

using nlohmann::ordered_json;

template <class Value>
ordered_json plain_value(const Value& value) {
  if constexpr (std::is_enum_v<Value>) {
    return std::string(console::value_name(value));
  } else if constexpr (std::is_arithmetic_v<Value> || std::is_same_v<Value, std::string>) {
    return value;
  } else if constexpr (std::is_same_v<Value, log_index>) {
    return value.value;
  } else if constexpr (requires { value.text; }) {
    return value.text;
  } else if constexpr (requires { value.count(); }) {
    return value.count();
  } else {
    auto list = ordered_json::array();
    for (const auto& item : value) list.push_back(plain_value(item));
    return list;
  }
}

ordered_json subjects_of(const console::event_data& d) {
  auto out = ordered_json::object();
  console::for_each_event_field(d, [&]<class Value>(const char* name, const char*, const Value& value) {
    if (!std::is_same_v<Value, console::event_kind> && value != Value{}) out[name] = plain_value(value);
  });
  return out;
}

} // namespace event_json_detail

nlohmann::ordered_json event_json(const console::event& e) {
  using namespace event_json_detail;
  auto parts = nlohmann::ordered_json::array();
  for (const auto& part : e.parts)
    parts.push_back({{"kind", plain_value(part.kind)},
                     {"subjects", event_json_detail::subjects_of(part)},
                     {"what", console::text_of(part)}});
  return {{"index", e.index.value},
          {"at", text_of(e.at)},
          {"node", e.node},
          {"user", e.user.empty() ? nlohmann::ordered_json() : nlohmann::ordered_json(e.user)},
          {"reason", std::string(name_of(e.why))},
          {"what", e.what},
          {"causes", plain_value(e.causes)},
          {"outcome", std::string(name_of(e.refused))},
          {"kind", plain_value(e.data.kind)},
          {"subjects", event_json_detail::subjects_of(e.data)},
          {"parts", std::move(parts)},
          {"parts_left_out", e.parts_left_out}};
}

} // namespace troupe::cli
