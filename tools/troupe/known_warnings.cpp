#include "tools/troupe/known_warnings.hpp"

#include "conf/validate/known_findings.hpp"

#include <algorithm>
#include <set>

namespace troupe::cli {

conf::diagnostics without_known_warnings(const conf::diagnostics& found, const config::cluster& active,
                                         const conf::more_checks& more) {
  if (!found.good() || found.warnings() == 0 || found.full(conf::severity::warning)) return found;
  const auto all = found.sorted();
  const auto has_rule = [](const conf::diagnostic& d) { return d.found.rule != conf::rule_id{}; };
  conf::known_findings validated(active);
  std::set<std::pair<conf::key_path, std::string>> checked; // these have no identity but their key and text
  if (more && !std::ranges::all_of(all, has_rule))
    for (const auto& f : more(active)) checked.emplace(f.key, f.what);
  conf::diagnostics out;
  for (const auto& d : all)
    if (!(has_rule(d) ? validated.take(d.found) : checked.contains({d.found.key, d.found.what})))
      out.add(d.at, d.found);
  return out;
}

config::cluster changed_sections(const config::cluster& active, config::cluster next) {
  std::erase_if(next.resources, [&](const auto& r) { return std::ranges::count(active.resources, r) > 0; });
  std::erase_if(next.devices, [&](const auto& d) { return std::ranges::count(active.devices, d) > 0; });
  return next;
}

} // namespace troupe::cli
