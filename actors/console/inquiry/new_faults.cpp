#include "actors/console/inquiry/new_faults.hpp"

#include "conf/validate/known_findings.hpp"

namespace troupe::console {

std::string new_faults(const config::cluster* present, const config::cluster& next, const conf::agent_traits& traits) {
  auto found = present != nullptr ? conf::new_findings(*present, next) : conf::validate(next);
  std::erase_if(found, [](auto& f) { return f.level != conf::severity::error; });
  for (auto& f : conf::findings_of(conf::find_conflicts(next, traits, present)))
    if (f.level == conf::severity::error) found.push_back(std::move(f));
  std::string text;
  for (std::size_t i = 0; i < found.size(); ++i) {
    if (i == max_faults_told) return text + "\nand " + std::to_string(found.size() - i) + " more";
    text += (i == 0 ? "" : "\n") + found[i].key.text() + ": " + found[i].what + "; " + found[i].fix;
  }
  return text;
}

} // namespace troupe::console
