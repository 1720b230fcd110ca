// What to mask in the answers and alerts of this node: the passwords of the active and the kept configurations, and
// the node's own secrets and variables. Former passwords count, because the history may quote them and they may still
// be valid elsewhere.
#pragma once

#include "actors/cluster/state.hpp"
#include "conf/secrets.hpp"

#include <memory>
#include <set>
#include <vector>

namespace troupe::cluster {

inline constexpr std::size_t max_learned_configurations = 128; // then those that are no longer kept are forgotten

using configuration_list = std::vector<std::shared_ptr<const config::cluster>>;
configuration_list configurations_of(const state& s); // the active one first

class known_secrets {
public:
  // Reads each configuration once, which takes time linear in its size.
  void learn(const configuration_list& configurations);
  // Call this after learn().
  void set_local(std::shared_ptr<const conf::secrets> local) { all_.set_base(std::move(local)); }
  [[nodiscard]] const conf::secrets& all() const { return all_; }

private:
  conf::secrets all_;
  std::set<std::weak_ptr<const config::cluster>, std::owner_less<>> learned_;
};

// Hides the value if its name or its form is that of a password.
std::string masked_attribute(const std::string& name, const std::string& value);

} // namespace troupe::cluster
