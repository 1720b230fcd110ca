#include "tools/client/views/view.hpp"
#include "tools/metrics/collector.hpp"

#include <algorithm>
#include <array>
#include <limits>
#include <map>
#include <set>

namespace troupe::metrics {

namespace {

using console::presence;

constexpr double infinity = std::numeric_limits<double>::infinity();
constexpr double never = 1'000'000; // a threshold or a score that Pacemaker writes as INFINITY

double number(bool so) {
  return so ? 1 : 0;
}

void add_nodes(const console::node_status& s, collector& to) {
  const auto& c = *s.cluster;
  bool all = is_directed(c, command::directive_kind::maintenance, "");
  for (const auto& m : c.members) {
    if (!m.configured) continue;
    const auto& name = m.node.text;
    bool online = is_online(s, m);
    bool standby = is_directed(c, command::directive_kind::standby, name);
    bool unclean = (m.here == presence::lost || m.here == presence::suspected) && console::is_waited_for(c, m.node);
    const std::array<std::pair<const char*, bool>, 9> all_states{{
        {"dc", s.replica.leader == m.node},
        {"expected_up", m.here != presence::left},
        {"maintenance", all || is_directed(c, command::directive_kind::maintenance, name)},
        {"online", online},
        {"pending", online && m.not_probed > 0},
        {"shutdown", m.here == presence::left},
        {"standby", standby},
        {"standby_onfail", false},
        {"unclean", unclean},
    }};
    for (const auto& [status, so] : all_states)
      to.add("ha_cluster_pacemaker_nodes", "1 if the node has this status",
             {{"node", name}, {"status", status}, {"type", "member"}}, number(so));
  }
}

std::string role_of(config::role r) {
  return std::string(name_of(r));
}

struct described {
  std::string agent, group;
};
std::map<resource_name, described> described_by(const answers& of) {
  std::map<resource_name, described> out;
  if (!of.config) return out;
  const auto& c = of.config->configuration;
  for (const auto& r : c.resources)
    out[r.name].agent =
        r.agent.standard + ":" + (r.agent.provider.empty() ? "" : r.agent.provider + ":") + r.agent.type;
  for (const auto& g : c.groups)
    for (const auto& member : g.members) out[member].group = g.name.text;
  return out;
}

struct instance {
  std::string node;
  config::role role = config::role::stopped;
  bool active = false, blocked = false, failed = false;
};

std::vector<instance> instances_of(const console::cluster_status& c, const resource_name& name,
                                   const std::set<node_name>& reporting) {
  std::vector<instance> out;
  for (const auto& h : c.holders) {
    if (h.resource != name) continue;
    bool stuck = h.now == console::phase::stop_failed;
    bool unknown = h.now == console::phase::unknown || !reporting.contains(h.node);
    bool active = h.now != console::phase::starting && !unknown;
    out.push_back({h.node.text, h.role, active, stuck || unknown, stuck || h.now == console::phase::failed});
  }
  if (out.empty()) out.emplace_back(); // stopped, and on no node
  return out;
}

void add_resources(const answers& of, collector& to) {
  const auto& c = *of.status->cluster;
  auto known = described_by(of);
  std::set<node_name> reporting; // a detached daemon is restarting while its resources run
  for (const auto& m : c.members)
    if (is_online(*of.status, m) || m.here == presence::detached) reporting.insert(m.node);
  for (const auto& r : c.services) {
    const auto& what = known[r.resource];
    for (const auto& i : instances_of(c, r.resource, reporting)) {
      const std::array<std::pair<const char*, bool>, 5> all_states{
          {{"active", i.active},
           {"blocked", i.blocked},
           {"failed", i.failed},
           {"failure_ignored", false},
           {"orphaned", r.now == console::service_state::removed}}};
      for (const auto& [status, so] : all_states)
        to.add("ha_cluster_pacemaker_resources", "1 if the resource instance has this status",
               {{"agent", what.agent},
                {"clone", r.cloned ? r.resource.text : ""},
                {"group", what.group},
                {"managed", r.managed ? "true" : "false"},
                {"node", i.node},
                {"resource", r.resource.text},
                {"role", role_of(i.role)},
                {"status", status}},
               number(so));
    }
  }
}

// Where a resource is, or has failed: there Pacemaker has a history of it.
void add_failures(const answers& of, collector& to) {
  const auto& c = *of.status->cluster;
  std::map<std::pair<std::string, std::string>, std::uint32_t> counts; // node, resource
  for (const auto& h : c.holders) counts[{h.node.text, h.resource.text}] = 0;
  for (const auto& f : c.failures) counts[{f.node.text, f.resource.text}] = f.count;
  std::map<std::string, double> thresholds;
  if (of.config)
    for (const auto& r : of.config->configuration.resources)
      thresholds[r.name.text] = r.failure_threshold == 0 ? never : r.failure_threshold;
  for (const auto& [where, count] : counts) {
    labels both{{"node", where.first}, {"resource", where.second}};
    to.add("ha_cluster_pacemaker_fail_count", "Fail count of a resource on a node", both, count);
    if (auto found = thresholds.find(where.second); found != thresholds.end())
      to.add("ha_cluster_pacemaker_migration_threshold", "Fail count at which a resource leaves a node", both,
             found->second);
  }
}

double value_of(score s) {
  if (s == score::infinity()) return infinity;
  return s == score::minus_infinity() ? -infinity : s.value();
}

void add_configuration(const console::config_answer& a, collector& to) {
  const auto& c = a.configuration;
  to.add("ha_cluster_pacemaker_stonith_enabled", "1 if fence devices are in use", {},
         number(c.fencing == config::fencing_policy::devices));
  if (a.applied)
    to.add("ha_cluster_pacemaker_config_last_change", "When the configuration was last changed, as Unix time", {},
           static_cast<double>(std::chrono::floor<std::chrono::seconds>(a.applied->at.time_since_epoch()).count()));
  std::set<std::string> seen; // a series has one value
  for (const auto& l : c.locations) {
    if (l.node.empty()) continue; // which nodes a condition means hangs on more than the configuration
    auto constraint = "location-" + l.what + "-" + l.node.text;
    if (seen.insert(constraint).second)
      to.add("ha_cluster_pacemaker_location_constraints", "The score of a resource on a node",
             {{"constraint", constraint}, {"node", l.node.text}, {"resource", l.what}, {"role", ""}},
             value_of(l.weight));
  }
}

} // namespace

void add_pacemaker(const answers& of, collector& to) {
  if (of.status && of.status->cluster) {
    add_nodes(*of.status, to);
    add_resources(of, to);
    add_failures(of, to);
    to.add("ha_cluster_pacemaker_maintenance_mode_enabled", "Whether the whole cluster is in maintenance", {},
           number(is_directed(*of.status->cluster, command::directive_kind::maintenance, "")));
  }
  if (of.config) add_configuration(*of.config, to);
  if (!of.attributes) return;
  std::set<std::pair<std::string, std::string>> seen; // the value until a reboot is before the lasting one
  for (const auto& item : of.attributes->items)
    if (!item.node.text.empty() && item.value && seen.emplace(item.node.text, item.name).second)
      to.add("ha_cluster_pacemaker_node_attributes", "An attribute of a node; its value is a label",
             {{"name", item.name}, {"node", item.node.text}, {"value", *item.value}}, 1);
}

} // namespace troupe::metrics
