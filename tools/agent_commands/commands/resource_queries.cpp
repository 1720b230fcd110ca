#include "conf/toml/units.hpp"
#include "tools/agent_commands/cluster_text.hpp"
#include "tools/agent_commands/commands/crm_resource.hpp"
#include "tools/agent_commands/views/cib.hpp"
#include "tools/agent_commands/views/resource_list.hpp"

#include <fmt/format.h>

namespace troupe::agent_commands {

static resource_tree all_resources(session& s) {
  auto tree = resources_of(s);
  if (tree.empty()) throw command_error(no_such, "NO resources configured");
  return tree;
}

void list_resources(session& s, const resource_request& r) {
  auto tree = all_resources(s);
  auto list = add_element(r.xml, "resources");
  for (const auto& each : tree) add_resource_xml(list, each);
  s.out += "Full List of Resources:\n" + resource_list_text(s.configuration(), tree, {.with_nodes = false});
}

void list_instances(session& s, const resource_request&) {
  for (const auto& top : all_resources(s)) {
    bool anonymous = top.kind == resource_kind::clone && !top.unique;
    std::map<std::string, int> next_number;
    for (const auto* each : primitives_of(top))
      s.print(anonymous ? fmt::format("{}:{}", each->id, next_number[each->id]++) : each->id);
  }
}

void list_operations(session& s, const resource_request& r) {
  auto tree = r.id.empty() ? resources_of(s) : select_resource(resources_of(s), target_named(s, r.id).name);
  auto node = r.node.empty() ? node_name{} : s.node_named(r.node);
  for (const auto* each : primitives_of(tree))
    for (const auto& h : each->holders) {
      if (!node.empty() && h.node != node) continue;
      s.print(fmt::format("{0}\t({1}):\t {2}: {0}_{3}_0 (node={4}, call={5}, rc={6}): {7}", each->id,
                          conf::text_of(each->agent), each->is_failed() ? "FAILED" : each->role(), last_operation(h),
                          h.node.text, h.open ? -1 : 1, h.exit_code, h.open ? "pending" : "complete"));
    }
}

void locate_resource(session& s, const resource_request& r) {
  s.focus_on(r.id);
  auto tree = resources_of(s);
  // The agent of a removed resource still asks while it stops.
  bool orphaned = std::ranges::any_of(tree, [&](auto& each) { return each.orphaned && each.id == r.id; });
  tree = select_resource(std::move(tree), orphaned ? r.id : target_named(s, r.id).name);
  std::map<node_name, bool> promoted;
  bool unknown = false;
  for (const auto* each : primitives_of(tree))
    for (const auto& h : each->holders) {
      if (is_unconfirmed(s.cluster(), h))
        unknown = true;
      else
        promoted[h.node] |= is_promoted(h);
    }
  if (promoted.empty() && unknown)
    throw command_error(error, "the state of " + r.id +
                                   " is unknown: a node is lost, or there is no quorum. Run `troupe status`.");
  if (promoted.empty() && !r.quiet && !r.xml) s.warn("resource " + r.id + " is NOT running");
  // DRBD's agent in Debian 12 knows only the old word, and later versions accept both.
  const auto* role = s.from.agent_type == "drbd" ? " Master" : " Promoted";
  auto list = add_element(r.xml, "nodes", {{"resource", r.id}});
  for (const auto& [node, is_primary] : promoted) {
    s.print(r.quiet ? node.text
                    : fmt::format("resource {} is running on: {}{}", r.id, node.text, is_primary ? role : ""));
    auto e = add_element(list, "node");
    e.text() = node.text.c_str();
    if (is_primary) set_attributes(e, {{"state", "promoted"}});
  }
}

void show_resource_xml(session& s, const resource_request& r) {
  pugi::xml_document doc;
  auto e = find_resource_element(add_cib_configuration(doc, s), r.id);
  if (!e) throw command_error(no_such, "Resource '" + r.id + "' not found");
  auto tree = select_resource(resources_of(s), r.id);
  if (std::string_view(e.name()) == "primitive") s.print(primitive_text(*primitives_of(tree).at(0)));
  s.out += "Resource XML:\n" + xml_text(e);
}

} // namespace troupe::agent_commands
