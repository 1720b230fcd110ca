// Translates between Pacemaker's resource IDs and Troupe's names.
#include "messages/config/clone_id.hpp"
#include "tools/agent_commands/views/resource_tree.hpp"

#include <algorithm>

namespace troupe::agent_commands {

const config::resource* find_resource(const config::cluster& c, const std::string& name) {
  auto found = std::ranges::find(c.resources, resource_name{name}, &config::resource::name);
  return found == c.resources.end() ? nullptr : &*found;
}

const config::group* group_of(const config::cluster& c, const std::string& member) {
  for (const auto& g : c.groups)
    if (std::ranges::count(g.members, resource_name{member}) > 0) return &g;
  return nullptr;
}

static std::string outer_id_of(const config::cluster& c, const config::group& g) {
  if (g.numbered) return config::clone_id_of(g.name.text, find_resource(c, g.members.front().text)->clone_id);
  return g.clone ? config::clone_id_of(g.name.text, g.clone_id) : g.name.text;
}

static std::string outer_id_of(const config::cluster& c, const config::resource& r) {
  bool cloned = r.clone || (r.promotable && group_of(c, r.name.text) == nullptr);
  return cloned ? config::clone_id_of(r.name.text, r.clone_id) : r.name.text;
}

std::string outer_id(const config::cluster& c, const std::string& name) {
  for (const auto& g : c.groups)
    if (g.name.text == name) return outer_id_of(c, g);
  const auto* r = find_resource(c, name);
  return r != nullptr ? outer_id_of(c, *r) : name;
}

bool resource_target::is_promotable() const {
  return std::ranges::any_of(members, [](auto* r) { return r->promotable.has_value(); });
}

resource_target target_named(session& s, const std::string& id) {
  const auto& c = s.configuration();
  // Names come first, because a resource may itself be called "NAME-clone".
  if (const auto* r = find_resource(c, id)) return {id, {r}};
  for (const auto& d : c.devices)
    if (d.name.text == id) return {id, {}, &d};
  for (const auto& g : c.groups) {
    if (g.name.text != id) continue;
    resource_target out{id};
    for (const auto& m : g.members) out.members.push_back(find_resource(c, m.text));
    return out;
  }
  for (const auto& g : c.groups)
    if (outer_id_of(c, g) == id) return target_named(s, g.name.text);
  for (const auto& r : c.resources)
    if (outer_id_of(c, r) == id) return {r.name.text, {&r}};
  // Anonymous instances have no lasting number, so only an agent may use one, for its own resource.
  if (auto colon = id.find(':'); colon != std::string::npos && id == s.from.resource)
    return target_named(s, id.substr(0, colon));
  throw command_error(no_such, "Resource '" + id + "' not found");
}

} // namespace troupe::agent_commands
