#include "tools/sim/judges/restraints.hpp"

#include "actors/cluster/holdings.hpp"
#include "messages/config/node_kinds.hpp"

namespace troupe::sim {

const config::resource* configured_resource(const config::cluster& c, const std::string& resource) {
  auto found = std::ranges::find(c.resources, resource_name{resource}, &config::resource::name);
  return found == c.resources.end() ? nullptr : &*found;
}

bool ignores_failures(const config::resource& r) {
  return std::ranges::count(r.monitors, config::consequence::ignore, &config::monitor::on_fail) != 0;
}

bool is_hands_off(const cluster::state& s, const std::string& resource, const node_name& node) {
  const auto* r = configured_resource(s.config().value, resource);
  const auto* group = group_of(s.config().value, resource);
  auto maintained = [&](const std::string& subject) {
    return s.find(cluster::directive_key{command::directive_kind::maintenance, subject}) != nullptr;
  };
  return (r != nullptr && !r->managed) || maintained({}) || maintained(resource) || maintained(node.text) ||
         (group != nullptr && maintained(group->name.text));
}

bool is_pinned(const cluster::state& s, const std::string& resource) {
  bool pinned = is_hands_off(s, resource);
  cluster::for_each_holder_of(s, resource_name{resource}, [&](const auto& key, const cluster::holder& h) {
    const auto* stuck = std::get_if<cluster::stop_failed>(&h.now);
    pinned = pinned || is_hands_off(s, resource, key.node) ||
             (stuck != nullptr && stuck->instead != config::consequence::usual);
  });
  return pinned ||
         std::ranges::any_of(places(s, resource), [&](const auto& p) { return is_hands_off(s, resource, p.node); });
}

std::set<std::string> hands_off_subjects(const cluster::state& s) {
  std::set<std::string> subjects;
  for (const auto& [key, d] : s.all<cluster::directive_key>())
    if (key.kind == command::directive_kind::maintenance) subjects.insert(key.subject);
  for (const auto& r : s.config().value.resources)
    if (!r.managed) subjects.insert(r.name.text);
  return subjects;
}

bool is_steered(const cluster::state& s, const std::string& resource) {
  const auto* group = group_of(s.config().value, resource);
  return std::ranges::any_of(s.all<cluster::directive_key>(), [&](const auto& d) {
    return d.first.subject == resource || (group != nullptr && d.first.subject == group->name.text);
  });
}

score health_score(const cluster::state& s, const std::string& resource, const node_name& node) {
  const auto& scores = s.config().value.health;
  const auto* r = configured_resource(s.config().value, resource);
  if (!scores || r == nullptr || r->any_health) return {};
  auto sum = scores->base;
  for (const auto& [key, row] : s.all<cluster::attribute_key>()) {
    if (key.node != node || !key.name.starts_with("#health")) continue;
    if (row.value.value == "red") sum = sum + scores->red;
    if (row.value.value == "yellow") sum = sum + scores->yellow;
    if (row.value.value == "green") sum = sum + scores->green;
  }
  return sum;
}

bool may_host(const cluster::state& s, const std::string& resource, const node_name& node) {
  const auto& c = s.config().value;
  const auto* n = config::find_node(c, node);
  if (n == nullptr || n->witness || !may_act(s, node) || is_hands_off(s, resource, node)) return false;
  if (!s.find(cluster::member_key{node})->value.host.launch_error.empty()) return false;
  const auto* evacuation = s.find(cluster::evacuation_key{node});
  return (evacuation == nullptr || evacuation->value.state > command::evacuation_state::running) &&
         s.find(cluster::directive_key{command::directive_kind::ban, resource, node}) == nullptr &&
         !(n->opt_in && config::unassigned_on(c, *n).contains(resource_name{resource})) &&
         health_score(s, resource, node) >= score{};
}

} // namespace troupe::sim
