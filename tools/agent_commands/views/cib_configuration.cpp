#include "messages/config/secret_reference.hpp"
#include "tools/agent_commands/views/cib.hpp"
#include "tools/agent_commands/views/resource_tree.hpp"
#include "tools/pacemaker/import/cib_of.hpp"

#include <fmt/format.h>

namespace troupe::agent_commands {

void set_pair(pugi::xml_node set, const std::string& name, const std::string& value) {
  auto pair = set.find_child_by_attribute("name", name.c_str());
  set_attributes(pair ? pair : set.append_child("nvpair"), {{"name", name}, {"value", value}});
}

void add_missing_ids(pugi::xml_node parent, const std::string& prefix) {
  static const std::set<std::string_view> need_id{"nvpair",      "op",       "instance_attributes", "meta_attributes",
                                                  "utilization", "rule",     "expression",          "date_expression",
                                                  "date_spec",   "recipient"};
  std::map<std::string, int> uses;
  for (auto e : parent.children()) {
    if (!e.attribute("id") && need_id.contains(e.name())) {
      auto id = fmt::format("{}-{}", prefix.empty() ? parent.name() : prefix.c_str(),
                            e.attribute("name").as_string(e.name()));
      if (auto interval = e.attribute("interval")) id += fmt::format("-interval-{}", interval.value());
      std::replace(id.begin(), id.end(), '#', '.');
      if (auto earlier = uses[id]++; earlier > 0) id += "-" + std::to_string(earlier);
      e.prepend_attribute("id") = id.c_str(); // the value stays last, because agents cut it out with sed
    }
    add_missing_ids(e, e.attribute("id").as_string(prefix.c_str()));
  }
}

pugi::xml_node find_resource_element(pugi::xml_node configuration, const std::string& id) {
  return configuration.child("resources").find_node([&](pugi::xml_node e) {
    std::string_view tag = e.name();
    return (tag == "primitive" || tag == "group" || tag == "clone") && id == e.attribute("id").value();
  });
}

std::string constraint_id(const config::cluster& c, const console::directive_line& d) {
  auto id = outer_id(c, d.subject);
  return d.kind == command::directive_kind::ban ? "cli-ban-" + id + "-on-" + d.node.text : "cli-prefer-" + id;
}

static void add_requested_location(pugi::xml_node constraints, const config::cluster& c,
                                   const console::directive_line& d) {
  bool ban = d.kind == command::directive_kind::ban;
  const auto& node = ban ? d.node : d.to;
  const auto* weight = ban ? "-INFINITY" : "INFINITY";
  auto e = add_element(constraints, "rsc_location",
                       {{"id", constraint_id(c, d)},
                        {"rsc", outer_id(c, d.subject)},
                        {"role", d.role == config::role::promoted ? "Promoted" : "Started"}});
  if (!d.expires) return set_attributes(e, {{"node", node.text}, {"score", weight}});
  auto rule = add_element(e, "rule", {{"score", weight}, {"boolean-op", "and"}});
  add_element(rule, "expression",
              {{"attribute", "#uname"}, {"operation", "eq"}, {"value", node.text}, {"type", "string"}});
  add_element(rule, "date_expression", {{"operation", "lt"}, {"end", iso_date_text(*d.expires)}});
}

static void remove_matches(pugi::xml_node below, const char* xpath) {
  for (const auto& found : below.select_nodes(xpath)) found.parent().remove_child(found.node());
}

// Troupe stores these settings with each resource. Scripts look for them on the group or clone.
static void hoist_shared_meta(pugi::xml_node top) {
  auto primitives = top.select_nodes(".//primitive").size();
  if (primitives == 0) return;
  for (const auto* name : {"target-role", "is-managed"}) {
    auto xpath = fmt::format(".//primitive/meta_attributes/nvpair[@name='{}']", name);
    std::string value = top.select_node(xpath.c_str()).node().attribute("value").value();
    if (top.select_nodes(fmt::format("{}[@value='{}']", xpath, value).c_str()).size() != primitives) continue;
    remove_matches(top, xpath.c_str());
    set_pair(ensure_child(top, "meta_attributes"), name, value);
  }
}

static void add_requests(pugi::xml_node configuration, session& s) {
  using kind = command::directive_kind;
  const auto& c = s.configuration();
  auto element_of = [&](const auto& d) { return find_resource_element(configuration, outer_id(c, d.subject)); };
  for (const auto& d : s.cluster().directives)
    if (d.kind == kind::target_role) remove_matches(element_of(d), ".//meta_attributes/nvpair[@name='target-role']");
  for (const auto& d : s.cluster().directives) {
    auto e = element_of(d);
    if (!e) continue;
    if (d.kind == kind::ban || d.kind == kind::move) add_requested_location(configuration.child("constraints"), c, d);
    if (d.kind == kind::maintenance) set_pair(ensure_child(e, "meta_attributes"), "maintenance", "true");
    if (d.kind == kind::target_role)
      set_pair(ensure_child(e, "meta_attributes"), "target-role",
               target_role_text(d.role, target_named(s, d.subject).is_promotable()));
  }
}

static void add_fencing(pugi::xml_node configuration, const config::cluster& c) {
  std::map<std::pair<std::string, std::uint32_t>, std::vector<std::string>> levels;
  std::set<node_name> fenced;
  bool has_topology = false;
  for (const auto& d : c.devices) {
    auto set = ensure_child(find_resource_element(configuration, d.name.text), "instance_attributes");
    std::vector<std::string> hosts, plugs;
    for (const auto& target : d.targets) {
      hosts.push_back(target.text);
      levels[{target.text, d.level}].push_back(d.name.text);
      if (!fenced.insert(target).second) has_topology = true;
    }
    for (const auto& [node, plug] : d.plugs) plugs.push_back(node.text + ":" + plug);
    for (const auto& [name, value] : d.params) set_pair(set, name, value);
    set_pair(set, "pcmk_host_list", fmt::format("{}", fmt::join(hosts, " ")));
    if (!plugs.empty()) set_pair(set, "pcmk_host_map", fmt::format("{}", fmt::join(plugs, ";")));
  }
  if (!has_topology) return;
  for (const auto& [key, devices] : levels)
    add_element(ensure_child(configuration, "fencing-topology"), "fencing-level",
                {{"id", fmt::format("fl-{}-{}", key.first, key.second)},
                 {"target", key.first},
                 {"index", std::to_string(key.second)},
                 {"devices", fmt::format("{}", fmt::join(devices, ","))}});
}

static void add_alerts(pugi::xml_node configuration, const config::cluster& c) {
  for (const auto& a : c.alerts) {
    if (a.program.empty()) continue; // Pacemaker has no webhooks
    auto e = add_element(ensure_child(configuration, "alerts"), "alert", {{"id", a.name.text}, {"path", a.program}});
    for (const auto& [name, value] : a.params) set_pair(ensure_child(e, "instance_attributes"), name, value);
    for (const auto& recipient : a.recipients) add_element(e, "recipient", {{"value", recipient}});
  }
}

pugi::xml_node add_cib_configuration(pugi::xml_node cib, session& s) {
  auto configuration = cib.append_child("configuration");
  pacemaker::cib::write_configuration(configuration, s.configuration());
  configuration.append_move(configuration.child("rsc_defaults"));
  configuration.child("crm_config").remove_children();
  remove_matches(configuration, "nodes/node/instance_attributes");
  for (auto node : configuration.child("nodes").children())
    set_attributes(node, {{"id", node_id(node_name{node.attribute("uname").value()})}});
  for (auto top : configuration.child("resources").children()) hoist_shared_meta(top);
  add_requests(configuration, s);
  add_fencing(configuration, s.configuration());
  add_alerts(configuration, s.configuration());
  remove_matches(configuration, ".//meta_attributes/nvpair[@name='priority' and @value='0']");
  remove_matches(configuration, ".//meta_attributes[not(*)] | .//instance_attributes[not(*)]");
  for (const auto& found : configuration.select_nodes(".//@value"))
    if (!config::secret_in(found.attribute().value()).empty()) found.attribute().set_value(secret_placeholder);
  for (const auto& nested : configuration.select_nodes(".//rule/rule")) // the schema requires a score; it is not used
    set_attributes(nested.node(), {{"score", "0"}});
  add_missing_ids(configuration);
  return configuration;
}

} // namespace troupe::agent_commands
