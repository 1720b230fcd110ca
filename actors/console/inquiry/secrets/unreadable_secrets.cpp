#include "actors/console/inquiry/secrets/unreadable_secrets.hpp"

#include "conf/sealed.hpp"
#include "messages/config/secret_reference.hpp"
#include "messages/config/trust.hpp"
#include "messages/findings/kinds.hpp"

#include <map>

namespace troupe::console {

namespace {

// Each with the first fence device that uses it, if any.
std::map<std::string, device_name> secrets_named_in(const config::cluster& c) {
  std::map<std::string, device_name> out;
  auto look = [&](const config::parameters& params, const device_name& device) {
    for (const auto& [name, value] : params)
      if (auto secret = config::secret_in(value); !secret.empty()) out.emplace(secret, device);
  };
  for (const auto& d : c.devices) look(d.params, d.name);
  for (const auto& r : c.resources) look(r.params, {});
  for (const auto& a : c.alerts)
    for (const auto& secret : config::secrets_in(a)) out.try_emplace(secret);
  return out;
}

} // namespace

void add_unreadable_secrets(cluster_status& out, const cluster::state& s) {
  const auto& c = s.config().value;
  std::map<node_name, config::entitlement> entitled;
  for (const auto& [secret, device] : secrets_named_in(c)) {
    finding f{.kind = finding_kind::secret_not_set, .device = device, .name = secret};
    for (const auto& n : c.nodes) {
      const auto* sealed = s.find(
          cluster::attribute_key{n.name, command::lifetime::forever, std::string(config::secret_attribute) + secret});
      bool readable = sealed != nullptr && conf::is_sealed_for(n.key, sealed->value.value);
      if (!readable && entitled.try_emplace(n.name, c, n).first->second.includes(secret)) f.nodes.push_back(n.name);
      if (sealed != nullptr) f.kind = finding_kind::secret_unreadable;
    }
    if (!f.nodes.empty()) add(out.findings, std::move(f));
  }
}

} // namespace troupe::console
