#include "tools/agent_commands/views/monitor.hpp"

#include "messages/types/text.hpp"
#include "tools/agent_commands/cluster_text.hpp"
#include "tools/agent_commands/views/attributes.hpp"

#include <fmt/format.h>

namespace troupe::agent_commands {

std::string section_text(const std::string& title, const std::string& items) {
  return items.empty() ? "" : "\n" + title + ":\n" + items;
}

static std::string dc_summary(session& s, pugi::xml_node summary) {
  const auto& leader = s.status().replica.leader;
  if (leader.empty()) {
    add_element(summary, "current_dc", {{"present", "false"}, {"with_quorum", "false"}});
    return list_item(1, "Current DC: NONE - partition WITHOUT quorum");
  }
  add_element(summary, "current_dc",
              {{"present", "true"},
               {"version", dc_version},
               {"name", leader.text},
               {"id", node_id(leader)},
               {"with_quorum", "true"},
               {"mixed_version", "false"}});
  return list_item(1, fmt::format("Current DC: {} (version {}) - partition with quorum", leader.text, dc_version));
}

static std::string times_summary(session& s, pugi::xml_node summary) {
  auto change = s.configured().applied.value_or(console::event{.at = s.cluster().now});
  if (!s.configured().applied) { // the change is older than the history
    const auto& active = s.configured().origin;
    const auto versions =
        active ? std::vector{*active} : s.ask<console::version_list>(console::ask_versions{}).versions;
    for (const auto& v : versions)
      if (v.in_force) change = {.at = v.at.value_or(stamp{}), .node = v.node, .user = v.user};
  }
  auto user = change.user.empty() ? "root" : change.user.substr(0, change.user.find(' '));
  auto origin = change.node.empty() ? s.from.node : change.node;
  add_element(summary, "last_update", {{"time", date_text(s.now())}});
  add_element(summary, "last_change",
              {{"time", date_text(change.at)}, {"user", user}, {"client", "troupe"}, {"origin", origin}});
  return list_item(1, "Last updated: " + date_text(s.now())) +
         list_item(1, fmt::format("Last change:  {} by {} via troupe on {}", date_text(change.at), user, origin));
}

static std::string counts_summary(const monitor_context& m, pugi::xml_node summary) {
  auto all = primitives_of(m.all);
  std::erase_if(all, [](auto* r) { return r->orphaned; });
  auto disabled = std::ranges::count_if(all, &resource_view::disabled);
  auto blocked = std::ranges::count_if(all, &resource_view::is_blocked);
  auto nodes = m.s.configuration().nodes.size();
  add_element(summary, "nodes_configured", {{"number", std::to_string(nodes)}});
  add_element(summary, "resources_configured",
              {{"number", std::to_string(all.size())},
               {"disabled", std::to_string(disabled)},
               {"blocked", std::to_string(blocked)}});
  std::vector<std::string> notes;
  if (disabled > 0) notes.push_back(fmt::format("{} DISABLED", disabled));
  if (blocked > 0) notes.push_back(fmt::format("{} BLOCKED from further action due to failure", blocked));
  return list_item(1, counted(nodes, "node") + " configured") +
         list_item(1, counted(all.size(), "resource instance") + " configured" +
                          (notes.empty() ? "" : fmt::format(" ({})", fmt::join(notes, ", "))));
}

static std::string options_summary(const config::cluster& c, bool maintenance, pugi::xml_node summary) {
  bool fencing = c.fencing != config::fencing_policy::off, freeze = c.no_quorum == config::no_quorum_policy::freeze;
  duration timeout = std::chrono::seconds{c.devices.empty() ? 60 : 0};
  for (const auto& d : c.devices) timeout = std::max(timeout, d.timeout);
  add_element(summary, "cluster_options",
              {{"stonith-enabled", bool_text(fencing)},
               {"symmetric-cluster", "true"},
               {"no-quorum-policy", freeze ? "freeze" : "stop"},
               {"maintenance-mode", bool_text(maintenance)},
               {"stop-all-resources", "false"},
               {"stonith-timeout-ms", std::to_string(timeout / std::chrono::milliseconds{1})},
               {"priority-fencing-delay-ms", "0"}});
  return list_item(1, fmt::format("STONITH of failed nodes {}", fencing ? "enabled" : "disabled")) +
         list_item(1, "Cluster is symmetric") +
         list_item(1, fmt::format("No quorum policy: {} resources", freeze ? "Freeze" : "Stop ALL"));
}

static std::string summary_section(const monitor_context& m) {
  bool maintenance = m.s.directive(command::directive_kind::maintenance, {}) != nullptr;
  auto summary = [&] { return ensure_child(m.xml, "summary"); };
  std::string items;
  if (m.shows("stack")) {
    add_element(summary(), "stack", {{"type", stack_name}});
    items += list_item(1, fmt::format("Stack: {}", stack_name));
  }
  if (m.shows("dc")) items += dc_summary(m.s, summary());
  if (m.shows("times")) items += times_summary(m.s, summary());
  if (m.shows("counts")) items += counts_summary(m, summary());
  if (m.shows("options")) items += options_summary(m.s.configuration(), maintenance, summary());
  auto out = section_text("Cluster Summary", items);
  if (maintenance && m.shows("maint-mode"))
    out += "\n              *** Resource management is DISABLED ***\n"
           "  The cluster will not attempt to start, stop or recover services\n";
  return out;
}

namespace {

struct node_summary {
  bool online, unclean, pending, standby, standby_on_fail, maintenance, remote;
  std::size_t running;

  [[nodiscard]] bool is_plain() const { return !unclean && !pending && !standby && !maintenance; }

  [[nodiscard]] std::string text() const {
    if (unclean) return online ? "UNCLEAN (online)" : "UNCLEAN (offline)";
    if (pending) return "pending";
    if (!online) return standby ? "OFFLINE (standby)" : maintenance ? "OFFLINE (maintenance)" : "OFFLINE";
    if (standby)
      return standby_on_fail ? "standby (on-fail)" : running > 0 ? "standby (with active resources)" : "standby";
    return maintenance ? "maintenance" : "online";
  }
};

node_summary summary_of(session& s, const console::member_line& n,
                        const std::vector<const resource_view*>& primitives) {
  const auto* standby = s.directive(command::directive_kind::standby, n.node.text);
  return {.online = is_reported_online(s.status(), n),
          .unclean = is_unclean(n),
          .pending = n.here == console::presence::detached,
          .standby = standby != nullptr,
          .standby_on_fail = standby != nullptr && standby->origin.kind == command::origin_kind::failure_policy,
          .maintenance = s.directive(command::directive_kind::maintenance, n.node.text) != nullptr,
          .remote = n.light && n.always_fence, // Masakari must watch only hosts that are always fenced
          .running =
              static_cast<std::size_t>(std::ranges::count_if(primitives, [&](auto* r) { return r->is_on(n.node); }))};
}

} // namespace

static std::string health_of(session& s, const node_name& node) {
  std::string worst = "green";
  if (!s.configuration().health) return worst;
  for (auto lasts : {command::lifetime::reboot, command::lifetime::forever})
    for (const auto& [name, value] : all_attributes(s, node, lasts)) {
      if (!name.starts_with("#health")) continue;
      if (value == "red" || value.starts_with('-')) return "red";
      if (value == "yellow") worst = value;
    }
  return worst;
}

static pugi::xml_node add_node_xml(const monitor_context& m, const node_name& node, const node_summary& is,
                                   const std::string& health) {
  auto e = add_element(ensure_child(m.xml, "nodes"), "node",
                       {{"name", node.text},
                        {"id", node_id(node)},
                        {"online", bool_text(is.online)},
                        {"standby", bool_text(is.standby)},
                        {"standby_onfail", bool_text(is.standby_on_fail)},
                        {"maintenance", bool_text(is.maintenance)},
                        {"pending", bool_text(is.pending)},
                        {"unclean", bool_text(is.unclean)},
                        {"health", health}});
  if (is.online && !is.remote) set_attributes(e, {{"feature_set", feature_set}});
  set_attributes(e, {{"shutdown", "false"},
                     {"expected_up", bool_text(is.online || is.unclean)},
                     {"is_dc", bool_text(m.s.status().replica.leader == node)},
                     {"resources_running", std::to_string(is.running)},
                     {"type", is.remote ? "remote" : "member"}});
  return e;
}

static std::string nodes_section(const monitor_context& m) {
  std::string items;
  std::map<std::string, std::string> lists;
  auto all = primitives_of(m.all);
  for (const auto& n : m.nodes) {
    auto is = summary_of(m.s, n, all);
    auto health = health_of(m.s, n.node);
    auto e = add_node_xml(m, n.node, is, health);
    std::string kind = is.remote ? "Remote" : "";
    if (is.is_plain() && health == "green" && !m.how.by_node) {
      lists[kind + (is.online ? "Online" : "OFFLINE")] += n.node.text + " ";
      continue;
    }
    const auto* warning = health == "red" ? " (health is RED)" : health == "yellow" ? " (health is YELLOW)" : "";
    items +=
        list_item(1, fmt::format("{}Node {}: {}{}{}", kind, n.node.text, is.text(), warning, m.how.by_node ? ":" : ""));
    if (!m.how.by_node) continue;
    items += list_item(2, "Resources:");
    for (const auto* r : primitives_of(m.selected)) {
      if (!r->is_on(n.node)) continue;
      items += list_item(3, primitive_text(*r, false));
      add_resource_xml(e, *r);
    }
  }
  for (const auto* title : {"Online", "OFFLINE", "RemoteOnline", "RemoteOFFLINE"})
    if (lists.contains(title)) items += list_item(1, fmt::format("{}: [ {}]", title, lists[title]));
  return section_text("Node List", items);
}

static std::string resources_section(const monitor_context& m) {
  if (m.how.by_node && !m.how.inactive) return {};
  auto tree = m.selected;
  if (m.how.by_node)
    std::erase_if(tree,
                  [](auto& r) { return std::ranges::all_of(primitives_of(r), [](auto* p) { return p->is_on({}); }); });
  auto list = add_element(m.xml, "resources");
  for (const auto& r : tree) add_resource_xml(list, r, m.only_node);
  auto items = resource_list_text(m.s.configuration(), tree, {m.how.inactive, m.only_node});
  if (items.empty())
    items = list_item(1, m.how.by_node    ? "No inactive resources"
                         : m.how.inactive ? "No resources"
                                          : "No active resources");
  return section_text(m.how.by_node    ? "Inactive Resources"
                      : m.how.inactive ? "Full List of Resources"
                                       : "Active Resources",
                      items);
}

std::string monitor_report(session& s, const monitor_options& how, pugi::xml_node xml) {
  monitor_context m{s, how, xml, resources_of(s)};
  // An unknown name is refused, because it may be a tag, and the import does not keep tags.
  m.selected = how.resource.empty() ? m.all : select_resource(m.all, target_named(s, how.resource).name);
  if (!how.node.empty()) m.only_node = s.node_named(how.node);
  for (const auto& n : s.cluster().members)
    if (n.configured && (m.only_node.empty() || n.node == m.only_node)) m.nodes.push_back(n);
  auto text = summary_section(m);
  if (m.shows("nodes")) text += nodes_section(m);
  if (m.shows("resources")) text += resources_section(m);
  text += detail_sections(m);
  return text.erase(0, 1);
}

std::string simple_status(session& s) {
  std::size_t online = 0, standby = 0, maintenance = 0;
  std::string problems = has_quorum(s.status()) ? "" : " No DC";
  for (const auto& n : s.cluster().members) {
    if (!n.configured) continue;
    auto is = summary_of(s, n, {});
    if (!is.online || is.unclean) problems += " offline node: " + n.node.text;
    ++(is.standby ? standby : is.maintenance ? maintenance : online);
  }
  if (!problems.empty()) {
    s.exit_status = error; // a warning, for Nagios
    return "CLUSTER WARN:" + problems + "\n";
  }
  return fmt::format("CLUSTER OK: {} online{}{}, {} configured\n", counted(online, "node"),
                     standby > 0 ? ", " + counted(standby, "standby node") : "",
                     maintenance > 0 ? ", " + counted(maintenance, "maintenance node") : "",
                     counted(primitives_of(resources_of(s)).size(), "resource instance"));
}

} // namespace troupe::agent_commands
