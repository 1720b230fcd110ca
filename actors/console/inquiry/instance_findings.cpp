#include "actors/console/inquiry/instance_findings.hpp"

#include "actors/cluster/holdings.hpp"
#include "actors/cluster/reload.hpp"
#include "messages/findings/kinds.hpp"

#include <set>

namespace troupe::console {

// Nothing reliably tells which processes belong to an adopted instance: many services overwrite or clear their
// environment. So they cannot be moved into its cgroup. A systemd unit always has its own cgroup.
static std::vector<cluster::holder_key> adopted_instances(const cluster::state& s) {
  std::vector<cluster::holder_key> out;
  for (const auto& [key, entry] : s.all<cluster::holder_key>()) {
    const auto& h = entry.value;
    if (!h.found || h.open || !std::holds_alternative<cluster::running>(h.now)) continue;
    if (!cluster::acting_session(s, key.node) || cluster::is_stray(s, key)) continue;
    const auto* definition = cluster::definition_of(s, key.resource, h.definition);
    if (definition->managed && definition->agent.standard != "systemd") out.push_back(key);
  }
  return out;
}

static void add_one_for_all(cluster_status& out, finding_kind kind, const std::vector<cluster::holder_key>& instances) {
  if (instances.empty()) return;
  std::set<resource_name> resources;
  std::set<node_name> nodes;
  for (const auto& key : instances) {
    resources.insert(key.resource);
    nodes.insert(key.node);
  }
  finding f{.kind = kind};
  f.resources.assign(resources.begin(), resources.end());
  f.nodes.assign(nodes.begin(), nodes.end());
  add(out.findings, std::move(f));
}

void add_instance_findings(cluster_status& out, const cluster::state& s) {
  add_one_for_all(out, finding_kind::resource_adopted, adopted_instances(s));
  add_one_for_all(out, finding_kind::reload_pending, cluster::due_reloads(s));
}

} // namespace troupe::console
