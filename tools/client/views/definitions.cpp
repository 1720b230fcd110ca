#include "tools/client/views/definitions.hpp"

#include "messages/config/numbered.hpp"

#include <set>

namespace troupe::cli {

std::vector<conf::section> definitions_of(const config::cluster& c, const std::string& subject) {
  std::set<std::string> names{subject};
  for (const auto& g : c.groups)
    if (g.name.text == subject)
      for (const auto& member : g.members) names.insert(member.text);
  for (const auto& r : c.resources)
    if (r.name.text == subject) names.insert(config::written_name(r));
  auto out = conf::sections_of(c);
  std::erase_if(out, [&](const conf::section& s) {
    return (s.kind != "resource" && s.kind != "group") || !names.contains(s.name);
  });
  return out;
}

} // namespace troupe::cli
