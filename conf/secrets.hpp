// Passwords in texts that leave the cluster, or go to somebody who may only look. Two ways, as each misses what the
// other finds: the values that the configurations have are masked wherever they stand, in an agent's message for
// example; and whatever stands behind a name like `password` is masked, whoever wrote it. Pure.
#pragma once

#include "conf/masked_values.hpp"
#include "conf/password_patterns.hpp"
#include "messages/config/config.hpp"

#include <functional>
#include <memory>
#include <set>
#include <string>
#include <string_view>

namespace troupe::conf {

config::cluster without_secrets(config::cluster c); // `mask` stands in their place
// For the plan of a read-only user: masks `proposed`, then takes the active value wherever both look the same. The
// result does not depend on whether the user has guessed a password.
config::cluster with_active_secrets(config::cluster proposed, const config::cluster& active);

class secrets {
public:
  // The names of its nodes, resources, groups and devices are public. They stay, also where they contain a password:
  // a mask in their place would reveal it.
  void learn(const config::cluster& c);
  void learn(const config::alert& a);
  void learn(const std::string& name, const std::string& value); // of a parameter or attribute
  // Of [environment]. If it is no password, it is shown as "(value of NAME)", and a short one stays.
  void learn_variable(const std::string& name, const std::string& value);
  void learn_value(const std::string& value, const std::string& shown = std::string(mask));
  // The values of `base` are masked too.
  void set_base(std::shared_ptr<const secrets> base) { base_ = std::move(base); }

  [[nodiscard]] std::string masked(const std::string& text) const;
  // Leaves what only looks like a password. For a text that a program reads, or that is cut into lines later.
  [[nodiscard]] std::string masked_values_in(const std::string& text) const;

private:
  void add_address(const std::string& url);
  void add_embedded(std::string_view value);

  masked_values values_;
  std::set<std::string, std::less<>> names_;
  std::shared_ptr<const secrets> base_;
};

// What only this node knows: the secrets that it can read, and its [environment]. Unset: nothing.
using local_secrets = std::function<std::shared_ptr<const secrets>()>;

} // namespace troupe::conf
