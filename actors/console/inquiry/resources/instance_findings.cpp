#include "actors/console/inquiry/resources/instance_findings.hpp"

#include "actors/cluster/failures/lost_starts.hpp"
#include "actors/cluster/holdings.hpp"
#include "actors/cluster/readiness.hpp"
#include "actors/cluster/reload.hpp"
#include "actors/cluster/reports/record_text.hpp"
#include "agents/ocf/exit_codes.hpp"
#include "messages/config/virtual_ip.hpp"
#include "messages/findings/kinds.hpp"

#include <algorithm>
#include <map>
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
    if (config::is_address(*definition)) continue; // it has no processes
    if (definition->managed && definition->agent.standard != "systemd") out.push_back(key);
  }
  return out;
}

// Their state in the status is that of their last action.
static std::vector<cluster::holder_key> unmonitored_instances(const cluster::state& s) {
  std::vector<cluster::holder_key> out;
  for (const auto& [key, entry] : s.all<cluster::holder_key>()) {
    const auto* configured = cluster::standing_of(s, key.resource);
    if (configured == nullptr || !std::holds_alternative<cluster::running>(entry.value.now)) continue;
    const auto* definition = cluster::definition_of(s, key.resource, configured->defined_at);
    if (definition->monitored && definition->monitors.empty()) out.push_back(key);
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

static void add_check_waits(cluster_status& out, const cluster::state& s) {
  for (const auto& [key, entry] : s.all<cluster::holder_key>()) {
    const auto* wait = cluster::check_wait_of(entry.value);
    if (wait == nullptr || entry.value.open || !cluster::acting_session(s, key.node)) continue;
    add(out.findings,
        {.kind = finding_kind::check_pending, .node = key.node, .resource = key.resource, .cause = wait->error});
  }
}

// The failed instance is still being restarted, on its node or, if there is only one, on another.
static bool is_being_recovered(const cluster::state& s, const cluster::failure_key& key) {
  const auto* configured = cluster::standing_of(s, key.resource);
  const auto* assigned = s.find(cluster::assignment_key{key.resource});
  if (configured == nullptr || assigned == nullptr) return false;
  if (cluster::left_alone(s, key.resource, key.node, cluster::group_of(s, key.resource))) return false;
  bool serves = false;
  cluster::for_each_holder_of(s, key.resource, [&](const cluster::holder_key& at, const cluster::holder& h) {
    serves = serves || ((at.node == key.node || configured->may.max == 1) && cluster::is_ready(h));
  });
  if (serves) return false;
  const auto& places = assigned->value.places;
  if (configured->may.max == 1) return !places.empty();
  return std::ranges::count(places, key.node, &command::placement::node) > 0;
}

// A failed resource is a problem until it is healthy again.
static void add_unrecovered(cluster_status& out, const cluster::state& s) {
  std::map<resource_name, const cluster::table<cluster::failure_key>::value_type*> newest;
  for (const auto& row : s.all<cluster::failure_key>()) {
    if (!row.second.value.unrecovered) continue;
    if (!is_being_recovered(s, row.first)) continue;
    auto*& known = newest[row.first.resource];
    if (known == nullptr || known->second.value.last < row.second.value.last) known = &row;
  }
  for (const auto& [resource, row] : newest) {
    const auto& f = row->second.value;
    add(out.findings, {.kind = f.failed_starts > 0 ? finding_kind::start_failed : finding_kind::resource_failed,
                       .node = row->first.node,
                       .resource = resource,
                       .count = f.count > 0 ? f.count : f.failed_starts,
                       .exit_code = f.exit_code,
                       .result = agents::ocf::exit_text(f.exit_code),
                       .cause = cluster::failure_detail(f)});
  }
}

static void add_host_findings(cluster_status& out, const cluster::state& s) {
  for (const auto& [key, entry] : s.all<cluster::member_key>()) {
    const auto& host = entry.value.host;
    if (host == command::host_status{} || !cluster::acting_session(s, key.node)) continue;
    if (!host.launch_error.empty())
      add(out.findings, {.kind = finding_kind::launch_failing, .node = key.node, .cause = host.launch_error});
    else
      add(out.findings, {.kind = finding_kind::monitors_late,
                         .node = key.node,
                         .resources = host.late_monitors,
                         .more_resources = host.more_late_monitors});
  }
}

// Reported until the resource has the role again: on some node or, for a clone that is assigned there, on this one.
static bool still_misses_role(const cluster::state& s, const cluster::failure_key& key, config::role role) {
  const auto* assigned = s.find(cluster::assignment_key{key.resource});
  if (assigned == nullptr || cluster::left_alone(s, key.resource, {}, cluster::group_of(s, key.resource))) return false;
  const bool per_node = role != config::role::promoted && assigned->value.places.size() > 1;
  return std::ranges::any_of(assigned->value.places, [&](const command::placement& p) {
    if ((per_node && p.node != key.node) || (role == config::role::promoted && p.role != role)) return false;
    const auto* m = cluster::member_of(s, p.node);
    const auto* h = m != nullptr ? s.find(cluster::holder_key{key.resource, p.ordinal, p.node, m->boot}) : nullptr;
    return h == nullptr || !std::holds_alternative<cluster::running>(h->value.now) ||
           (role == config::role::promoted && (h->value.role != role || h->value.open));
  });
}

static void add_lost_starts(cluster_status& out, const cluster::state& s) {
  for (const auto& [key, found] : s.all<cluster::failure_key>()) {
    if (found.value.lost_starts == 0) continue;
    const bool start = cluster::losses_during(found.value, config::action::start) > 0;
    if (!still_misses_role(s, key, start ? config::role::started : config::role::promoted)) continue;
    add(out.findings, {.kind = finding_kind::start_lost_node,
                       .node = key.node,
                       .resource = key.resource,
                       .action = start ? config::action::start : config::action::promote,
                       .count = found.value.lost_starts});
  }
}

void add_instance_findings(cluster_status& out, const cluster::state& s) {
  add_lost_starts(out, s);
  add_one_for_all(out, finding_kind::not_monitored, unmonitored_instances(s));
  add_one_for_all(out, finding_kind::resource_adopted, adopted_instances(s));
  add_one_for_all(out, finding_kind::reload_pending, cluster::due_reloads(s));
  add_host_findings(out, s);
  add_unrecovered(out, s);
  add_check_waits(out, s);
}

} // namespace troupe::console
