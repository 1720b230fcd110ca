#include "actors/console/inquiry/secrets/outdated_secrets.hpp"

#include "actors/cluster/holdings.hpp"
#include "agents/systemd/containers.hpp"
#include "messages/config/secret_reference.hpp"
#include "messages/config/trust.hpp"
#include "messages/findings/kinds.hpp"

#include <map>
#include <set>

namespace troupe::console {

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
