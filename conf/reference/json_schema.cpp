#include "conf/reference/key_text.hpp"
#include "conf/reference/reference.hpp"
#include "conf/reference/value_json.hpp"

#include <nlohmann/json.hpp>

namespace troupe::conf {

namespace schema_detail {

using json = nlohmann::ordered_json;

json closed_object() {
  return {{"type", "object"}, {"additionalProperties", false}};
}

json array_of(const json& item, const json& least, const json& most) {
  return {{"type", "array"}, {"minItems", least}, {"maxItems", most}, {"items", item}};
}

json map_of(const json& names, const json& item, const json& most) {
  return {{"type", "object"}, {"maxProperties", most}, {"propertyNames", names}, {"additionalProperties", item}};
}

json of_type(const value_type& type) {
  using form = value_type::form;
  json out;
  switch (type.is) {
  case form::boolean: return {{"type", "boolean"}};
  case form::integer: return {{"type", "integer"}, {"minimum", type.least}, {"maximum", type.most}};
  case form::duration: return {{"type", "string"}, {"pattern", "^[0-9]+(ms|s|m|h|d)$"}};
  case form::word: return {{"type", "string"}, {"enum", type.words}};
  case form::array: return array_of(of_type(type.parts.at(0)), type.least, type.most);
  case form::map: return map_of(of_type(type.parts.at(0)), of_type(type.parts.at(1)), type.most);
  case form::string:
    out = {{"type", "string"}, {"maxLength", type.most}};
    if (!type.pattern.empty()) out["pattern"] = type.pattern;
    if (!type.examples.empty()) out["examples"] = type.examples;
    break;
  case form::tagged:
    out = closed_object();
    out["minProperties"] = 1;
    out["maxProperties"] = 1;
    for (const auto& word : type.words) out["properties"][word] = of_type(type.parts.at(0));
    break;
  case form::any_of:
    for (const auto& part : type.parts) out["anyOf"].push_back(of_type(part));
    break;
  }
  return out;
}

json of_keys(const key_specs& keys) {
  auto out = closed_object();
  for (const auto& k : keys) {
    auto one = k.is_table() ? of_keys(k.keys) : of_type(k.type);
    if (k.max_tables > 1)
      one = {{"anyOf", json::array({one, array_of(one, k.needs_empty_list != nullptr ? 0 : 1, k.max_tables)})}};
    auto e = entry_of(k);
    one["description"] = e.description + " Type: " + e.type + (e.required ? "." : ". Default: " + e.fallback + ".");
    if (k.fixed_default) one["default"] = json_of(*k.fixed_default);
    if (k.required) out["required"].push_back(k.name);
    out["properties"][k.name] = std::move(one);
  }
  return out;
}

} // namespace schema_detail

std::string json_schema() {
  using namespace schema_detail;
  json out{{"$schema", "http://json-schema.org/draft-07/schema#"}, {"title", "Troupe cluster.toml"}};
  out.update(closed_object());
  for (const auto& section : key_table()) {
    auto one = of_keys(section.keys);
    if (section.is == section_spec::form::named) one = map_of(of_type(section.names), one, section.most);
    if (section.is == section_spec::form::listed) one = array_of(one, 0, section.most);
    one["description"] = summary_of(section);
    if (section.required) out["required"].push_back(section.name);
    out["properties"][section.name] = std::move(one);
  }
  return out.dump(2) + "\n";
}

} // namespace troupe::conf
