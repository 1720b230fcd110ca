#include "tools/agent_commands/resource_text.hpp"

#include "messages/config/numbered.hpp"
#include "tools/agent_commands/views/resource_tree.hpp"

#include <algorithm>
#include <chrono>

namespace troupe::agent_commands {

namespace {

std::string text(bool b) {
  return b ? "true" : "false";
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
  auto* r = find_resource(c, resource);
  if (!r) return {};
  auto* group = group_of(c, resource);
  auto clone = group && !group->numbered ? group->clone : config::as_written(*r).clone;
  if (r->promotable && !clone) clone = config::clone_options{};
  if (clone && name == "globally-unique") return text(r->numbered.has_value());
  if (name == "promotable") return text(r->promotable.has_value());
  if (r->promotable && (name == "promoted-max" || name == "master-max")) return std::to_string(r->promotable->max);
  if (r->promotable && (name == "promoted-node-max" || name == "master-node-max"))
    return std::to_string(r->promotable->node_max);
  if (name == "priority") return std::to_string(r->priority);
  if (name == "migration-threshold" && r->failure_threshold > 0) return std::to_string(r->failure_threshold);
  if (name == "failure-timeout" && r->failure_timeout)
    return std::to_string(std::chrono::ceil<std::chrono::seconds>(*r->failure_timeout).count()) + "s";
  return clone ? of_clone(*clone, c.nodes.size(), name) : std::nullopt;
}

} // namespace troupe::agent_commands
