// The manual's entries for the keys of a section. Text in `backquotes` is code.
#pragma once

#include "conf/table/key_table.hpp"

namespace troupe::conf {

struct key_entry {
  std::string name; // "monitor.interval"
  std::string type, fallback, description;
  bool required = false;
};

key_entry entry_of(const key_spec& k);
std::vector<key_entry> entries_of(const key_specs& keys); // with the keys of nested tables
std::string summary_of(const section_spec& section);

} // namespace troupe::conf
