#include "conf/table/key_table.hpp"

#include "conf/table/sections.hpp"

namespace troupe::conf {

const std::vector<section_spec>& key_table() {
  using namespace rows;
  static const std::vector<section_spec> all{
      cluster_section(),    node_section(),  resource_section(), group_section(), location_section(), ticket_section(),
      colocation_section(), order_section(), fence_section(),    alert_section(), access_section()};
  return all;
}

const section_spec* find_section(std::string_view name) {
  auto found = std::ranges::find(key_table(), name, &section_spec::name);
  return found == key_table().end() ? nullptr : &*found;
}

const key_spec* find_key(const key_specs& keys, std::string_view name) {
  auto found = std::ranges::find(keys, name, &key_spec::name);
  return found == keys.end() ? nullptr : &*found;
}

std::string section_spec::heading() const {
  if (is == form::listed) return "[[" + name + "]]";
  return "[" + name + (is == form::named ? ".NAME]" : "]");
}

} // namespace troupe::conf
