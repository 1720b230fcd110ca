#include "actors/console/inquiry/new_faults.hpp"

#include "conf/validate/validate.hpp"

#include <set>

namespace troupe::console {

// Without places in lists, which any other change may move.
static std::string identity_of(const conf::finding& f) {
  std::string text;
  for (auto& step : f.key.steps()) {
    auto* name = std::get_if<std::string>(&step);
    text += name ? "." + *name : "[]";
  }
  return text + ": " + f.what;
}

static std::vector<conf::finding> errors_of(const config::cluster& c) {
  auto all = conf::validate(c);
  std::erase_if(all, [](auto& f) { return f.level != conf::severity::error; });
  return all;
}

std::string new_faults(const config::cluster* present, const config::cluster& next, const conf::agent_traits& traits) {
  auto found = errors_of(next);
  if (present != nullptr && !found.empty()) {
    std::set<std::string> known;
    for (auto& f : errors_of(*present)) known.insert(identity_of(f));
    std::erase_if(found, [&](auto& f) { return known.contains(identity_of(f)); });
  }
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
