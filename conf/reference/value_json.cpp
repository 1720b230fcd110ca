#include "conf/reference/value_json.hpp"

#include <nlohmann/json.hpp>

namespace troupe::conf {

nlohmann::ordered_json json_of(const value& v) {
  if (const auto* text = std::get_if<std::string>(&v.content)) return *text;
  if (const auto* number = std::get_if<std::int64_t>(&v.content)) return *number;
  if (const auto* flag = std::get_if<bool>(&v.content)) return *flag;
  if (const auto* items = std::get_if<list>(&v.content)) {
    auto out = nlohmann::ordered_json::array();
    for (const auto& item : *items) out.push_back(json_of(item));
    return out;
  }
  auto out = nlohmann::ordered_json::object(); // no key takes a fraction or a date
  for (const auto& e : std::get<table>(v.content)) out[e.key] = json_of(e.held);
  return out;
}

} // namespace troupe::conf
