// Tells the findings that a change introduces from those that a configuration has already.
#pragma once

#include "conf/validate/validate.hpp"

#include <set>
#include <tuple>

namespace troupe::conf {

class known_findings {
public:
  known_findings() = default;
  explicit known_findings(const config::cluster& c) { add(c); }

  void add(const config::cluster& c) {
    for (const auto& f : validate(c)) known_.insert(identity_of(f));
  }

  // False: the finding is new. Each known finding accounts for one, so a second fault of the same kind is new.
  bool take(const finding& f) {
    const auto found = known_.find(identity_of(f));
    if (found == known_.end()) return false;
    known_.erase(found);
    return true;
  }

private:
  using identity = std::tuple<rule_id, std::vector<std::string>, std::vector<std::string>>;

  // Positions in lists are left out, because other changes move them.
  static identity identity_of(const finding& f) {
    std::vector<std::string> names;
    for (const auto& step : f.key.steps())
      if (const auto* name = std::get_if<std::string>(&step)) names.push_back(*name);
    return {f.rule, std::move(names), f.subjects};
  }

  std::multiset<identity> known_;
};

inline std::vector<finding> new_findings(const config::cluster& present, const config::cluster& next) {
  auto found = validate(next);
  if (found.empty()) return found;
  known_findings known(present);
  std::vector<finding> out;
  for (auto& f : found)
    if (!known.take(f)) out.push_back(std::move(f));
  return out;
}

} // namespace troupe::conf
