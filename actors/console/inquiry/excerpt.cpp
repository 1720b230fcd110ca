#include "actors/console/inquiry/excerpt.hpp"

#include "actors/cluster/holdings.hpp"
#include "actors/cluster/retired_settings.hpp"
#include "messages/config/clone_id.hpp"

#include <algorithm>

namespace troupe::console {

std::set<std::string> names_concerning(const config::cluster& c, const std::string& id) {
  std::set<std::string> names{id, id.substr(0, id.find(':'))};
  if (const auto suffix = config::default_clone_id({}); id.ends_with(suffix))
    names.insert(id.substr(0, id.size() - suffix.size()));
  for (const auto& r : c.resources)
    if (r.clone_id == id) names.insert(r.name.text);
  const auto named = names;
  for (const auto& g : c.groups) {
    const auto is_named = [&](const auto& name) { return named.contains(name.text); };
    if (g.clone_id != id && !is_named(g.name) && std::ranges::none_of(g.members, is_named)) continue;
    names.insert(g.name.text);
    for (const auto& member : g.members) names.insert(member.text);
  }
  return names;
}

config::cluster excerpt_of(const config::cluster& c, const std::string& id) {
  const auto names = names_concerning(c, id);
  config::cluster out;
  out.name = c.name;
  out.fencing = c.fencing;
  out.stickiness = c.stickiness;
  out.nodes = c.nodes;
  out.devices = c.devices;
  for (const auto& r : c.resources)
    if (names.contains(r.name.text)) out.resources.push_back(r);
  for (const auto& g : c.groups)
    if (names.contains(g.name.text)) out.groups.push_back(g);
  for (const auto& o : c.orders)
    if (o.at_least > 1 && names.contains(o.first)) out.orders.push_back(o);
  return out;
}

namespace agent_view {

using shared_config = std::shared_ptr<const config::cluster>;

// These two serve both a constant and a changeable configuration.
template <class Cluster>
auto* resource_in(Cluster& c, const resource_name& name) {
  const auto found = std::ranges::lower_bound(c.resources, name, {}, &config::resource::name);
  return found != c.resources.end() && found->name == name ? &*found : nullptr;
}

template <class Cluster>
auto* group_in(Cluster& c, const resource_name& member) {
  const auto found = std::ranges::find_if(c.groups, [&](auto& g) { return std::ranges::count(g.members, member) > 0; });
  return found != c.groups.end() ? &*found : nullptr;
}

// The number in "db:1" is part of the name only in a numbered clone.
std::pair<resource_name, const cluster::holder*> find_instance(const cluster::state& s, const std::string& instance,
                                                               const node_name& node) {
  const cluster::holder* found = nullptr;
  for (const auto& name : {instance, instance.substr(0, instance.rfind(':'))}) {
    cluster::for_each_holder_of(s, resource_name{name}, [&](const cluster::holder_key& key, const cluster::holder& h) {
      if (key.node == node) found = &h; // the newest boot comes last
    });
    if (found != nullptr) return {resource_name{name}, found};
  }
  return {};
}

// With the nodes and fence devices of today. It is shared if they are the same, because thousands of agents may ask.
shared_config last_version_with(const cluster::state& s, const config::resource& definition) {
  const auto& active = s.config().value;
  const auto& versions = s.all<cluster::kept_version_key>();
  for (auto at = versions.rbegin(); at != versions.rend(); ++at) {
    const auto& kept = at->second.value.what;
    const auto* had = kept ? resource_in(*kept, definition.name) : nullptr;
    if (had == nullptr || *had != definition) continue;
    if (kept->nodes == active.nodes && kept->devices == active.devices) return kept;
    auto out = std::make_shared<config::cluster>(*kept);
    out->nodes = active.nodes;
    out->devices = active.devices;
    return out;
  }
  auto out = std::make_shared<config::cluster>(active); // the definition outlasts all versions
  auto& all = out->resources;
  std::erase_if(all, [&](const auto& r) { return r.name == definition.name; });
  all.insert(std::ranges::lower_bound(all, definition.name, {}, &config::resource::name), definition);
  return out;
}

struct clone_settings {
  config::clone_options clone;
  std::string id{};
  std::optional<config::promotable_options> promotable{};
};

// The record has the counts. The other options are known as long as the version is kept.
clone_settings clone_of(const cluster::state& s, const resource_name& name, const cluster::retired_settings& retired) {
  const auto& may = retired.may;
  clone_settings out{{.max = may.max, .node_max = may.node_max}};
  if (may.promoted_max > 0) out.promotable = config::promotable_options{may.promoted_max, may.promoted_node_max};
  const auto* version = s.find(cluster::kept_version_key{retired.version});
  const auto* c = version != nullptr ? version->value.what.get() : nullptr;
  const auto* r = c != nullptr ? resource_in(*c, name) : nullptr;
  if (r == nullptr) return out;
  const auto* group = group_in(*c, name);
  const bool in_cloned_group = group != nullptr && group->clone;
  out.clone = (in_cloned_group ? group->clone : r->clone).value_or(out.clone);
  out.id = in_cloned_group ? config::clone_id_of(group->name.text, group->clone_id) : r->clone_id;
  if (r->promotable) out.promotable = r->promotable;
  return out;
}

shared_config with_lost_settings(const cluster::state& s, shared_config c, const resource_name& name,
                                 const cluster::retired_settings& retired) {
  const auto& r = *resource_in(*c, name);
  const auto* group = group_in(*c, name);
  const auto& clone = group != nullptr ? group->clone : r.clone;
  const bool is_cloned = clone || (r.promotable && group == nullptr);
  const bool lacks_role = retired.may.promoted_max > 0 && !r.promotable;
  const bool lacks_notify = retired.notify && !(clone && clone->notify);
  if (retired.may == cluster::not_cloned || r.numbered || (is_cloned && !lacks_role && !lacks_notify)) return c;

  const auto had = clone_of(s, name, retired);
  auto out = std::make_shared<config::cluster>(*c);
  const auto restore_clone = [&](auto& whole) {
    if (!is_cloned) whole.clone_id = had.id;
    if (!whole.clone) whole.clone = had.clone;
    whole.clone->notify = retired.notify;
  };
  if (group != nullptr)
    restore_clone(*group_in(*out, name));
  else
    restore_clone(*resource_in(*out, name));
  if (lacks_role) {
    resource_in(*out, name)->promotable = had.promotable;
    if (r.target == config::role::started) resource_in(*out, name)->target = config::role::promoted;
  }
  return out;
}

} // namespace agent_view

std::shared_ptr<const config::cluster> configuration_for_agent(const cluster::state& s, const std::string& instance,
                                                               const node_name& node) {
  const auto [name, held] = agent_view::find_instance(s, instance, node);
  if (held == nullptr) return s.shared_config();
  auto c = cluster::is_replaced(s, name, *held)
               ? agent_view::last_version_with(s, *cluster::definition_of(s, name, held->definition))
               : s.shared_config();
  return held->retired ? agent_view::with_lost_settings(s, std::move(c), name, *held->retired) : c;
}

} // namespace troupe::console
