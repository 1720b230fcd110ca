#include "tools/agent_commands/resource_text.hpp"

#include "messages/config/numbered.hpp"
#include "messages/config/secret_reference.hpp"

#include <algorithm>
#include <chrono>

namespace troupe::agent_commands {

namespace {

const config::resource* find(const config::cluster& c, const std::string& name) {
  auto found = std::ranges::find(c.resources, resource_name{name}, &config::resource::name);
  return found == c.resources.end() ? nullptr : &*found;
}

const config::group* group_of(const config::cluster& c, const config::resource& r) {
  auto found =
      std::ranges::find_if(c.groups, [&](auto& g) { return std::ranges::find(g.members, r.name) != g.members.end(); });
  return found == c.groups.end() ? nullptr : &*found;
}

std::string text(bool b) {
  return b ? "true" : "false";
}

std::string_view role_of(config::role r) {
  switch (r) {
  case config::role::stopped: return "Stopped";
  case config::role::started: return "Started";
  case config::role::unpromoted: return "Unpromoted";
  case config::role::promoted: break;
  }
  return "Promoted";
}

std::optional<std::string> of_clone(const config::clone_options& k, std::size_t nodes, std::string_view name) {
  if (name == "notify") return text(k.notify);
  if (name == "interleave") return text(k.interleave);
  if (name == "ordered") return text(k.ordered);
  if (name == "clone-max") return std::to_string(k.max.value_or(static_cast<std::uint32_t>(nodes)));
  if (name == "clone-node-max") return std::to_string(k.node_max);
  return {};
}

} // namespace

std::optional<std::string> meta_of(const config::cluster& c, const std::string& resource, std::string name) {
  std::replace(name.begin(), name.end(), '_', '-');
  auto* r = find(c, resource);
  if (!r) return {};
  auto* group = group_of(c, *r);
  auto clone = group && !group->numbered ? group->clone : config::as_written(*r).clone;
  if (r->promotable && !clone) clone = config::clone_options{};
  if (clone && name == "globally-unique") return text(r->numbered.has_value());
  if (name == "promotable") return text(r->promotable.has_value());
  if (r->promotable && (name == "promoted-max" || name == "master-max")) return std::to_string(r->promotable->max);
  if (r->promotable && (name == "promoted-node-max" || name == "master-node-max"))
    return std::to_string(r->promotable->node_max);
  if (name == "target-role") return std::string(role_of(r->target));
  if (name == "is-managed") return text(r->managed);
  if (name == "priority") return std::to_string(r->priority);
  if (name == "migration-threshold" && r->failure_threshold > 0) return std::to_string(r->failure_threshold);
  if (name == "failure-timeout" && r->failure_timeout)
    return std::to_string(std::chrono::ceil<std::chrono::seconds>(*r->failure_timeout).count()) + "s";
  return clone ? of_clone(*clone, c.nodes.size(), name) : std::nullopt;
}

std::optional<std::string> parameter_of(const config::cluster& c, const std::string& resource,
                                        const std::string& name) {
  auto* r = find(c, resource);
  auto found = r ? r->params.find(name) : config::parameters::const_iterator{};
  bool told =
      r && found != r->params.end() && config::secret_in(found->second).empty(); // one agent's secrets are its own
  return told ? std::optional(found->second) : std::nullopt;
}

result<config::cluster> banned(config::cluster c, const std::string& resource, const node_name& node) {
  auto* r = find(c, resource);
  if (!r) return failure("there is no resource " + resource);
  if (std::ranges::find(c.nodes, node, &config::node::name) == c.nodes.end())
    return failure("there is no node " + node.text);
  auto* group = group_of(c, *r);
  config::location never{group ? group->name.text : resource, node, score::minus_infinity()};
  if (std::ranges::find(c.locations, never) == c.locations.end()) c.locations.push_back(std::move(never));
  return c;
}

} // namespace troupe::agent_commands
