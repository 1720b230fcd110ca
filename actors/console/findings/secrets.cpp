// Findings about secrets that a node cannot read, or whose old value a resource still uses.
#include "actors/cluster/holdings.hpp"
#include "actors/console/findings/finders.hpp"
#include "agents/systemd/containers.hpp"
#include "conf/sealed.hpp"
#include "messages/config/secret_reference.hpp"
#include "messages/config/trust.hpp"
#include "messages/findings/kinds.hpp"

#include <map>
#include <set>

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

// Other agents may use a secret only for their own calls, which get the new value at once.
static bool passes_secrets_at_start(const config::resource& r) {
  return r.agent == config::agent_ref{"ocf", "troupe", "command"} || agents::systemd::runs_container(r);
}

void add_outdated_secrets(cluster_status& out, const cluster::state& s) {
  std::map<std::string, std::set<resource_name>> users; // by secret
  for (const auto& [key, instance] : s.all<cluster::holder_key>()) {
    if (!std::holds_alternative<cluster::running>(instance.value.now)) continue;
    const auto* started_as = cluster::definition_of(s, key.resource, instance.value.definition);
    if (started_as == nullptr || !passes_secrets_at_start(*started_as)) continue;
    for (const auto& secret : config::secrets_in(started_as->params)) {
      const cluster::attribute_key copy{key.node, command::lifetime::forever,
                                        std::string(config::secret_attribute) + secret};
      if (s.version_of(copy) > instance.version) users[secret].insert(key.resource);
    }
  }
  for (const auto& [secret, resources] : users)
    add(out.findings,
        {.kind = finding_kind::secret_outdated, .name = secret, .resources = {resources.begin(), resources.end()}});
}

} // namespace troupe::console
