#include "conf/reference/key_text.hpp"
#include "conf/reference/reference.hpp"

namespace troupe::conf {

std::string markdown_tables() {
  std::string out;
  for (const auto& section : key_table()) {
    out += "<!-- keys: " + section.name + " -->\n" + summary_of(section) + "\n\n";
    out += "| Key | Type | Default | Meaning |\n|---|---|---|---|\n";
    for (const auto& e : entries_of(section.keys))
      out += "| `" + e.name + "` | " + e.type + " | " + (e.required ? "required" : e.fallback) + " | " + e.description +
             " |\n";
    out += "\n<!-- end of keys -->\n";
  }
  return out;
}

} // namespace troupe::conf
