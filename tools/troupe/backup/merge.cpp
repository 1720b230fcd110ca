#include "tools/troupe/backup/merge.hpp"

#include "actors/fencing/slowest_off.hpp"
#include "conf/cluster/rebase.hpp"
#include "conf/toml/units.hpp"
#include "messages/config/node_kinds.hpp"
#include "messages/promotion.hpp"
#include "tools/troupe/backup/protections.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace troupe::backup {

namespace merge_detail {

// A restore never removes a node or brings back an old key.
result<config::cluster> with_live_nodes(config::cluster next, const config::cluster& live, bool add_nodes) {
  next.name = live.name;
  std::vector<std::string> missing;
  for (auto& n : next.nodes) {
    if (const auto* present = config::find_node(live, n.name)) {
      n.key = present->key;
      n.addresses = present->addresses;
    } else {
      missing.push_back(n.name.text);
    }
  }
  if (!missing.empty() && !add_nodes)
    return failure(fmt::format("the backup has nodes that are not in this cluster: {}. Run `troupe join` on them "
                               "first, or use --add-nodes to trust their keys from the backup",
                               fmt::join(missing, ", ")));
  for (const auto& n : live.nodes)
    if (config::find_node(next, n.name) == nullptr) next.nodes.push_back(n);
  return next;
}

const command::directive* counterpart(const std::vector<command::directive>& all, const command::directive& d) {
  const auto found = std::ranges::find_if(all, [&](const auto& other) {
    return other.kind == d.kind && other.subject == d.subject && other.node == d.node && other.ticket == d.ticket;
  });
  return found == all.end() ? nullptr : &*found;
}

bool prevents_starts(const command::directive& d) {
  return d.kind == command::directive_kind::target_role ? d.role == config::role::stopped
                                                        : d.kind != command::directive_kind::move;
}

void merge_directives(changes& out, const std::vector<command::directive>& saved,
                      const std::vector<command::directive>& live, bool exact, stamp now) {
  const auto stays = [&](const command::directive& d) { return prevents_starts(d) && (!exact || !d.ticket.empty()); };
  std::vector<command::directive> wanted;
  for (const auto& d : saved) (d.expires && *d.expires <= now ? out.expired : wanted).push_back(d);
  for (const auto& d : wanted) {
    const auto* present = counterpart(live, d);
    if (present != nullptr && *present == d) continue;
    const bool outlasts = present != nullptr && present->expires && !d.expires && prevents_starts(d);
    if (present != nullptr && stays(*present) && !outlasts)
      out.kept.push_back(*present);
    else
      out.set.push_back(d);
  }
  for (const auto& d : live)
    if (counterpart(wanted, d) == nullptr) (stays(d) ? out.kept : out.lifted).push_back(d);
  for (auto& d : out.lifted) d.lifted = true;
}

std::vector<resource_name> members_of(const config::cluster& c, const std::string& group) {
  const auto found = std::ranges::find(c.groups, config::group_name{group}, &config::group::name);
  return found == c.groups.end() ? std::vector<resource_name>{} : found->members;
}

// The backup may take a resource out of a stopped group, or start it by its own directive.
void protect_members(changes& out, const console::backup_data& live) {
  const auto& present = live.of_operators.directives;
  for (const auto& of_group : present) {
    if (!prevents_starts(of_group) || of_group.kind == command::directive_kind::standby) continue;
    const auto restored_members = members_of(out.configuration, of_group.subject);
    for (const auto& member : members_of(live.configuration, of_group.subject)) {
      auto own = of_group;
      own.subject = member.text;
      if (counterpart(present, own) != nullptr) continue;
      if (std::ranges::count(out.configuration.resources, member, &config::resource::name) == 0) continue;
      if (const auto* saved = counterpart(out.set, own)) {
        if (prevents_starts(*saved)) continue;
        std::erase(out.set, command::directive(*saved));
      }
      if (std::ranges::count(restored_members, member) == 0) out.set.push_back(std::move(own));
    }
  }
}

using attribute_values = std::map<std::pair<node_name, std::string>, std::optional<std::string>>;

attribute_values values_of(const std::vector<command::attribute_item>& items) {
  attribute_values out;
  for (const auto& a : items) out[{a.node, a.name}] = a.value;
  return out;
}

// A restored attribute counts as set by an operator, so it would shorten the turns of a pair.
bool is_fast_measurement(const command::attribute_item& a) {
  if (a.name != fencing::slowest_off_attribute) return false;
  const auto took = conf::parse_duration(a.value.value_or(""));
  return took && *took < fencing::untried_off;
}

// Agents record which replica has current data. An old value could promote a stale replica, so live values win.
void merge_attributes(changes& out, const contents& saved, const console::backup_data& live, bool exact) {
  const auto of_agents = values_of(live.of_agents);
  auto present = values_of(live.of_operators.attributes);
  present.insert(of_agents.begin(), of_agents.end());
  const auto is_live_score = [&](const std::string& name) {
    return std::ranges::any_of(live.configuration.resources,
                               [&](const auto& r) { return r.name.text == promoted_resource(name); });
  };
  const auto restore = [&](const command::attribute_item& a, bool by_agent) {
    const auto now = present.extract({a.node, a.name});
    if (!now.empty() && now.mapped() == a.value) return;
    const bool outdated = of_agents.contains({a.node, a.name}) || is_live_score(a.name) ||
                          (by_agent && (!now.empty() || is_fast_measurement(a)));
    (outdated ? out.outdated_attributes : out.attributes).push_back(a);
  };
  for (const auto& a : saved.of_operators.attributes) restore(a, false);
  for (const auto& a : saved.of_agents) restore(a, true);
  for (const auto& [key, value] : present)
    if (exact && !of_agents.contains(key))
      out.attributes.push_back({key.first, command::lifetime::forever, key.second, {}});
}

// The backup is of a cluster with other machines. Nothing here shows whether they are off.
bool has_other_machines(const contents& saved, const config::cluster& live, const merge_options& o) {
  return !o.same_lineage && std::ranges::any_of(saved.configuration.nodes, [&](const config::node& n) {
    return std::ranges::count(live.nodes, n.key, &config::node::key) == 0;
  });
}

// The maintenance of the whole cluster that such a restore needs. A repeated restore keeps it, even if it is exact.
std::optional<command::directive> maintenance_for(const config::cluster& next, const contents& saved,
                                                  const console::backup_data& live, bool exact) {
  const command::directive own{.kind = command::directive_kind::maintenance,
                               .note = "restored from a backup: make sure that the old machines are off"};
  const auto* present = counterpart(live.of_operators.directives, own);
  if (present != nullptr && !present->expires) return *present;
  const bool ends_request = exact && std::ranges::any_of(live.of_operators.directives, [&](const auto& d) {
                              return counterpart(saved.of_operators.directives, d) == nullptr;
                            });
  return next.resources == live.configuration.resources && !ends_request ? std::nullopt : std::optional(own);
}

} // namespace merge_detail

result<changes> merge(const contents& saved, const console::backup_data& live, const merge_options& o, stamp now) {
  using namespace merge_detail;
  if (saved.configuration.name != live.configuration.name && !o.other_cluster)
    return failure(
        fmt::format("the backup is of cluster {}, but this is cluster {}. Use --other-cluster if that is intended",
                    saved.configuration.name, live.configuration.name));
  auto next = with_live_nodes(saved.configuration, live.configuration, o.add_nodes);
  if (!next) return std::unexpected(next.error());
  std::set<node_name> newer_nodes;
  for (const auto& n : live.configuration.nodes)
    if (config::find_node(saved.configuration, n.name) == nullptr) newer_nodes.insert(n.name);
  auto protected_next = with_active_protections(*next, live.configuration, newer_nodes, o.exact);
  if (!protected_next) return std::unexpected(protected_next.error());
  changes out{std::move(*protected_next)};
  out.protections = conf::changed_keys(*next, out.configuration);
  auto directives = saved.of_operators.directives;
  if (const auto pause = maintenance_for(out.configuration, saved, live, o.exact);
      pause && has_other_machines(saved, live.configuration, o)) {
    if (const auto* of_backup = counterpart(directives, *pause)) std::erase(directives, command::directive(*of_backup));
    directives.push_back(*pause);
    out.awaits_old_machines = true;
  }
  merge_directives(out, directives, live.of_operators.directives, o.exact, now);
  if (!o.exact) protect_members(out, live);
  merge_attributes(out, saved, live, o.exact);
  for (const auto& ticket : saved.granted_tickets)
    if (std::ranges::count(live.granted_tickets, ticket) == 0) out.tickets.push_back(ticket);
  return out;
}

config::cluster empty_cluster(const config::cluster& saved) {
  config::cluster out;
  out.name = saved.name;
  out.nodes = saved.nodes;
  for (auto& n : out.nodes) n.runs_in = {};
  return out;
}

} // namespace troupe::backup
