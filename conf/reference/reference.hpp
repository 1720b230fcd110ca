// Documentation of cluster.toml, generated from the key table.
#pragma once

#include <string>

namespace troupe::conf {

// JSON Schema (draft 7) for editors. It accepts every valid file. It cannot check the range of a duration or rules that
// involve several keys.
std::string json_schema();
// cluster.toml(5), in man(7) macros.
std::string man_page(const std::string& version);
// One table for each section, between the lines "<!-- keys: SECTION -->" and "<!-- end of keys -->".
std::string markdown_tables();

} // namespace troupe::conf
