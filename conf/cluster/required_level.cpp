#include "conf/cluster/required_level.hpp"

#include "conf/table/key_table.hpp"
#include "messages/config/virtual_ip.hpp"

namespace troupe::conf {

namespace level_detail {

struct search {
  const config::cluster& c;
  level_requirement highest{};

  [[nodiscard]] bool raises(feature f) const { return !has(highest.level, f); }

  void in_keys(const key_specs& keys, const void* object, const key_path& at) {
    for (const auto& k : keys) {
      for (const auto& gate : k.gates) {
        auto v = raises(gate.needs) ? write_key(k, object, c, with_defaults::no) : std::nullopt;
        if (v && (!gate.applies || gate.applies(*v))) highest = {level_for(gate.needs), (at / k.name).text()};
      }
      if (!k.is_table()) continue;
      auto tables = k.tables(object);
      for (std::size_t i = 0; i < tables.size(); ++i)
        in_keys(k.keys, tables[i], tables.size() == 1 ? at / k.name : (at / k.name)[i]);
    }
  }

  void in_section(const section_spec& section) {
    std::size_t index = 0;
    section.each(c, [&](const std::string& name, const section_object& object) {
      key_path at{section.name};
      if (section.is == section_spec::form::named) at = at / name;
      if (section.is == section_spec::form::listed) at = at[index++];
      in_keys(section.keys, object.get(), at);
    });
  }

  // This feature is a key that is left out, so no row can name it.
  void in_unit_timeouts() {
    for (const auto& r : c.resources)
      for (const auto a : {config::action::start, config::action::stop})
        if (raises(feature::unit_timeouts) && config::uses_unit_limit(r, a))
          highest = {level_for(feature::unit_timeouts),
                     (key_path{"resource", r.name.text} / std::string(name_of(a)) / "timeout").text()};
  }

  // Other agents may have a parameter of this name at any level.
  void in_labels() {
    for (const auto& r : c.resources)
      if (raises(feature::address_options) && config::has_label(r))
        highest = {level_for(feature::address_options),
                   (key_path{"resource", r.name.text} / "params" / "label").text()};
  }
};

} // namespace level_detail

level_requirement required_level(const config::cluster& c) {
  level_detail::search found{c};
  for (const auto& section : key_table()) found.in_section(section);
  found.in_unit_timeouts();
  found.in_labels();
  return found.highest;
}

} // namespace troupe::conf
