// Passwords in texts that leave the cluster, or go to somebody who may only look. Two ways, as each misses what the
// other finds: the values that the configurations have are masked wherever they stand, in an agent's message for
// example; and whatever stands behind a name like `password` is masked, whoever wrote it. Pure.
#pragma once

#include "conf/password_patterns.hpp"
#include "messages/config/config.hpp"

#include <map>
#include <string>
#include <string_view>

namespace troupe::conf {

config::cluster without_secrets(config::cluster c); // `mask` stands in their place
// For the plan of a read-only user: masks `proposed`, then takes the active value wherever both look the same. The
// result does not depend on whether the user has guessed a password.
config::cluster with_active_secrets(config::cluster proposed, const config::cluster& active);

class secrets {
public:
  void learn(const config::cluster& c); // also how its values are written in JSON and TOML
  void learn(const config::alert& a);
  void learn(const std::string& name, const std::string& value); // of a parameter or attribute
  [[nodiscard]] std::string masked(const std::string& text) const;

private:
  void add(const std::string& value, const std::string& shown = std::string(mask));
  void add_address(const std::string& url);

  struct longer_first {
    bool operator()(const std::string& a, const std::string& b) const {
      return a.size() != b.size() ? a.size() > b.size() : a < b;
    }
  };
  std::map<std::string, std::string, longer_first> values_; // and what is shown for each; one may be part of another
};

} // namespace troupe::conf
