#include "conf/membership/join_conflict.hpp"

#include "conf/toml/units.hpp"

namespace troupe::conf {

command::node_role role_of(const config::node& n) {
  return n.witness ? command::node_role::witness : n.light ? command::node_role::light : command::node_role::full;
}

std::string join_conflict(const config::node& configured, const config::node& wanted) {
  auto conflict = [&](const std::string& how) {
    return configured.name.text + " is already in the cluster " + how +
           ". Use the same options as before, or run `troupe node remove " + configured.name.text +
           "` on another node first.";
  };
  if (role_of(configured) != role_of(wanted))
    return conflict("as a " + std::string(name_of(role_of(configured))) + " node");
  if (!wanted.site.empty() && wanted.site != configured.site)
    return conflict(configured.site.empty() ? "without a site" : "in site " + configured.site);
  const auto& addresses = wanted.addresses;
  if (!addresses.empty() && std::ranges::find_first_of(addresses, configured.addresses) == addresses.end())
    return conflict("with the address " + text_of(configured.addresses.front()));
  return {};
}

} // namespace troupe::conf
