#include "tools/agent_commands/views/resource_list.hpp"

#include "conf/toml/units.hpp"
#include "tools/agent_commands/cluster_text.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <map>

namespace troupe::agent_commands {

std::string list_item(std::size_t depth, const std::string& text) {
  return std::string(2 * depth, ' ') + "* " + text + "\n";
}

static std::string flags_text(const std::vector<std::pair<bool, const char*>>& flags) {
  std::vector<std::string> set;
  for (const auto& [is_set, name] : flags)
    if (is_set) set.emplace_back(name);
  return set.empty() ? "" : fmt::format(" ({})", fmt::join(set, ", "));
}

std::string primitive_text(const resource_view& r, bool with_node) {
  auto state = r.pending().empty() ? r.role() : r.pending();
  if (r.is_failed()) state = is_promoted(r.holders.front()) ? "FAILED Promoted" : "FAILED";
  std::string nodes;
  for (const auto& h : r.holders)
    if (with_node) nodes += " " + h.node.text;
  if (with_node && r.holders.size() > 1) nodes = " [" + nodes + " ]";
  return fmt::format("{}\t({}):\t {}{}{}{}", r.id, conf::text_of(r.agent), r.orphaned ? "ORPHANED " : "", state, nodes,
                     flags_text({{r.unconfirmed, "UNCLEAN"},
                                 {r.disabled, "disabled"},
                                 {r.is_blocked(), "blocked"},
                                 {!r.managed && !r.is_blocked(), "unmanaged"}}));
}

static bool is_listed(const resource_view& r, const list_filter& filter) {
  return r.is_on({}) ? r.is_on(filter.node) : filter.inactive;
}

// Healthy instances are summarized by role. Every other instance gets its own lines.
static std::string instances_text(const config::cluster& c, const resource_view& clone, const list_filter& filter,
                                  std::size_t depth) {
  std::string out;
  std::map<std::string, std::string> nodes_by_role;
  std::size_t summarized = 0;
  for (const auto& instance : clone.children) {
    if (!instance.is_on({})) continue;
    auto parts = primitives_of(instance);
    bool healthy = std::ranges::all_of(
        parts, [](auto* p) { return p->is_active() && p->managed && !p->is_failed() && p->pending().empty(); });
    if (!healthy) {
      out += resource_list_text(c, {instance}, filter, depth);
      continue;
    }
    ++summarized;
    bool promoted = std::ranges::any_of(parts, [](auto* p) { return is_promoted(p->holders.front()); });
    const auto* role = promoted ? "Promoted" : clone.promotable ? "Unpromoted" : "Started";
    if (instance.is_on(filter.node)) nodes_by_role[role] += parts.front()->holders.front().node.text + " ";
  }
  for (const auto& [role, nodes] : nodes_by_role) out += list_item(depth, role + ": [ " + nodes + "]");
  if (!filter.inactive || summarized == clone.children.size()) return out;
  std::string stopped;
  for (const auto& n : c.nodes)
    if (!n.witness && !n.opt_in && !clone.is_on(n.name) && (filter.node.empty() || filter.node == n.name))
      stopped += n.name.text + " ";
  if (stopped.empty()) return out;
  return out + list_item(depth, "Stopped" + flags_text({{clone.disabled, "disabled"}}) + ": [ " + stopped + "]");
}

std::string resource_list_text(const config::cluster& c, const resource_tree& tree, const list_filter& filter,
                               std::size_t depth) {
  std::string out;
  for (const auto& r : tree) {
    if (!is_listed(r, filter)) continue;
    if (r.kind == resource_kind::primitive) {
      out += list_item(depth, primitive_text(r, filter.with_nodes));
      continue;
    }
    bool clone = r.kind == resource_kind::clone;
    auto title = clone ? fmt::format("Clone Set: {} [{}]", r.id, r.name) : "Resource Group: " + r.id;
    auto stopped = std::ranges::count_if(r.children, [](auto& child) { return !child.is_on({}); });
    auto hidden = fmt::format("{} member{} inactive", stopped, stopped == 1 ? "" : "s");
    title += flags_text({{!clone && !filter.inactive && stopped > 0, hidden.c_str()},
                         {clone && r.promotable, "promotable"},
                         {r.unique, "unique"},
                         {!r.managed, "unmanaged"},
                         {r.disabled, "disabled"}});
    out += list_item(depth, title + ":");
    out += clone && !r.unique ? instances_text(c, r, filter, depth + 1)
                              : resource_list_text(c, r.children, filter, depth + 1);
  }
  return out;
}

static void add_primitive_xml(pugi::xml_node parent, const resource_view& r) {
  auto e =
      add_element(parent, "resource", {{"id", r.id}, {"resource_agent", conf::text_of(r.agent)}, {"role", r.role()}});
  if (!r.target_role.empty()) set_attributes(e, {{"target_role", r.target_role}});
  set_attributes(e, {{"active", bool_text(r.is_active())},
                     {"orphaned", bool_text(r.orphaned)},
                     {"blocked", bool_text(r.is_blocked())},
                     {"managed", bool_text(r.managed)},
                     {"failed", bool_text(r.is_failed())},
                     {"failure_ignored", "false"},
                     {"nodes_running_on", std::to_string(r.holders.size())}});
  if (!r.pending().empty()) set_attributes(e, {{"pending", r.pending()}});
  for (const auto& h : r.holders)
    add_element(e, "node", {{"name", h.node.text}, {"id", node_id(h.node)}, {"cached", bool_text(!r.unconfirmed)}});
}

void add_resource_xml(pugi::xml_node parent, const resource_view& r, const node_name& only_node) {
  if (!is_listed(r, {.node = only_node})) return;
  if (r.kind == resource_kind::primitive) return add_primitive_xml(parent, r);
  bool clone = r.kind == resource_kind::clone;
  auto e = clone
               ? add_element(parent, "clone",
                             {{"id", r.id}, {"multi_state", bool_text(r.promotable)}, {"unique", bool_text(r.unique)}})
               : add_element(parent, "group", {{"id", r.id}, {"number_resources", std::to_string(r.children.size())}});
  set_attributes(e, {{"managed", bool_text(r.managed)}, {"disabled", bool_text(r.disabled)}});
  if (clone) set_attributes(e, {{"failed", "false"}, {"failure_ignored", "false"}});
  if (auto role = primitives_of(r).front()->target_role; clone && !role.empty())
    set_attributes(e, {{"target_role", role}});
  for (const auto& child : r.children) add_resource_xml(e, child, only_node);
}

} // namespace troupe::agent_commands
