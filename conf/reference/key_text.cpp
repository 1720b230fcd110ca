#include "conf/reference/key_text.hpp"

#include "conf/toml/toml_text.hpp"
#include "conf/toml/units.hpp"

namespace troupe::conf {

static std::string type_text(const value_type& type) {
  using form = value_type::form;
  if (!type.label.empty()) return type.label;
  auto most = std::to_string(type.most), range = std::to_string(type.least) + " to " + most;
  std::string choices;
  auto add = [&](const std::string& choice) { choices += (choices.empty() ? "" : ", ") + choice; };
  switch (type.is) {
  case form::boolean: return "boolean";
  case form::integer: return "integer, " + range;
  case form::duration: return "duration, " + text_of(duration{type.least}) + " to " + text_of(duration{type.most});
  case form::string: return "string, up to " + most + " bytes";
  case form::array: return "list of " + range + ": " + type_text(type.parts.at(0));
  case form::map: return "table of up to " + most + ": " + type_text(type.parts.at(1));
  case form::word:
    for (const auto& word : type.words) add("`\"" + word + "\"`");
    break;
  case form::tagged:
    for (const auto& word : type.words) add("`{ " + word + " = " + type_text(type.parts.at(0)) + " }`");
    break;
  case form::any_of:
    for (const auto& part : type.parts) add(type_text(part));
    break;
  }
  return choices;
}

key_entry entry_of(const key_spec& k) {
  key_entry out{k.name, "table", k.default_text, k.description, k.required};
  if (!k.is_table()) out.type = type_text(k.type);
  if (k.max_tables > 1) out.type += ", or a list of up to " + std::to_string(k.max_tables);
  if (out.fallback.empty()) out.fallback = k.fixed_default ? "`" + toml_text(*k.fixed_default) + "`" : "not set";
  return out;
}

std::vector<key_entry> entries_of(const key_specs& keys) {
  std::vector<key_entry> out;
  for (const auto& k : keys) {
    if (!k.implicit) out.push_back(entry_of(k));
    for (auto& nested : entries_of(k.keys)) {
      nested.name = k.name + "." + nested.name;
      out.push_back(std::move(nested));
    }
  }
  return out;
}

std::string summary_of(const section_spec& section) {
  return section.description + (section.most > 1 ? " You can define up to " + std::to_string(section.most) + "." : "");
}

} // namespace troupe::conf
