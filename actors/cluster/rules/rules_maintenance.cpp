// Maintenance: monitors go on, so that everybody knows what has died meanwhile. What they find is no failure, as
// somebody works on it. When the maintenance ends nobody acts on what they found last, because it may have been mended
// since: they begin anew, and what they find then counts.
#include "actors/cluster/holdings.hpp"
#include "actors/cluster/rules/observed_roles.hpp"
#include "actors/cluster/rules/reprobe.hpp"
#include "actors/cluster/rules/rules.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <vector>

namespace troupe::cluster::rules {

bool in_watched_maintenance(const state& s, const resource_name& resource, const node_name& node) {
  return !s.all<directive_key>().empty() && in_maintenance(s, resource, node, group_of(s, resource));
}

// Whoever works on a service may start it by hand, also where the cluster would not. So each node on which nothing is
// known of it looks for it, before anything is started: as for a resource that is new. Replicas are probed too.
static void look_again(transaction& t, const std::string& subject) {
  auto& c = t.now().config().value;
  auto group = std::ranges::find(c.groups, subject, [](auto& g) { return g.name.text; });
  auto named = [&](const resource_name& r) {
    return r.text == subject ||
           (group != c.groups.end() && std::ranges::find(group->members, r) != group->members.end());
  };
  for (auto& [key, m] : std::map(t.now().all<member_key>())) {
    if (!(is_present(m.value) || is_unfenced_offline(t.now(), key.node)) || config::is_witness(c, key.node)) continue;
    if (has_never_joined(t.now(), key.node)) continue;
    std::set<resource_name> held;
    for_each_holder_on(t.now(), key.node, [&](const holder_key& at, const holder& h) {
      if (!may_be_unseen_primary(t.now(), at, h)) held.insert(at.resource);
    });
    bool all = subject.empty() || key.node.text == subject;
    auto* open = t.now().find(inventory_key{key.node});
    auto pending = open ? open->value.pending : std::vector<resource_name>{};
    for (auto& [name, standing] : t.now().config().resources)
      if ((all || named(name)) && !held.contains(name)) pending.push_back(name);
    put_inventory(t, key.node, m.value.boot, std::move(pending));
  }
}

void end_directive(transaction& t, const directive_key& key) {
  auto began = t.now().version_of(key);
  std::vector<holder_key> watched;
  if (key.kind == command::directive_kind::maintenance)
    for (auto& [at, found] : t.now().all<holder_key>())
      if (in_watched_maintenance(t.now(), at.resource, at.node)) watched.push_back(at);
  t.erase(key);
  for (auto& at : watched) {
    auto* found = t.now().find(at);
    auto* now = std::get_if<running>(&found->value.now);
    if (!now || now->healthy || found->version < began || in_watched_maintenance(t.now(), at.resource, at.node))
      continue;
    t.update(at, [](holder& h) { h.now = running{}; });
  }
  if (key.kind == command::directive_kind::maintenance) look_again(t, key.subject);
}

} // namespace troupe::cluster::rules
