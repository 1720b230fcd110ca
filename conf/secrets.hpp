// Passwords in texts that leave the cluster, or go to somebody who may only look. Two ways, as each misses what the
// other finds: the values that the configurations have are masked wherever they stand, in an agent's message for
// example; and whatever stands behind a name like `password` is masked, whoever wrote it. Pure.
#pragma once

#include "messages/config/config.hpp"

#include <map>
#include <string>
#include <string_view>

namespace troupe::conf {

inline constexpr std::string_view mask = "(secret)";

bool is_secret_name(std::string_view parameter);    // "password", "snmp_priv_passwd", "Authorization"
config::cluster without_secrets(config::cluster c); // `mask` stands in their place

class secrets {
public:
  void learn(const config::cluster& c); // also how its values are written in JSON and TOML
  void learn(const config::alert& a);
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
