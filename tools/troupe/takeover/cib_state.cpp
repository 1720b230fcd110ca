#include "tools/troupe/takeover/cib_state.hpp"

#include "actors/cluster/attributes/reserved_attributes.hpp"
#include "tools/pacemaker/cib/values.hpp"
#include "tools/pacemaker/import/agent_data.hpp"
#include "tools/pacemaker/import/notation.hpp"
#include "tools/troupe/takeover/failure.hpp"

#include <fmt/format.h>

namespace troupe::cli::takeover {

namespace cib_state_detail {

void add_attributes(runtime_state& to, std::string_view node, command::lifetime lasts,
                    const pacemaker::cib::nv_sets& sets, stamp now) {
  using kind = command::directive_kind;
  for (const auto& [name, value] : pacemaker::cib::evaluate(sets, pacemaker::import_cib::at(now))) {
    command::attribute_item item{node_name{std::string(node)}, lasts, std::string(name), std::string(value)};
    if (is_transferable(item))
      to.attributes.push_back(std::move(item));
    else if (!node.empty() && (name == "standby" || name == "maintenance") && pacemaker::cib::is_true(value))
      to.directives.push_back({.kind = name == "standby" ? kind::standby : kind::maintenance,
                               .subject = std::string(node),
                               .note = "set in Pacemaker"});
  }
}

struct status_rule {
  const char* kind;
  const char* path; // selects the attribute that names the subject
  const char* text;
};

constexpr status_rule status_rules[] = {
    {"no-quorum", "/*/summary/current_dc[@with_quorum='false']/@name",
     "Pacemaker has no quorum on {}. Start the missing nodes"},
    {"node-offline", "/*/nodes/node[@online='false' or @pending='true' or @unclean='true' or @shutdown='true']/@name",
     "{} is not online. Start Pacemaker there, or remove the node from the cluster"},
    {"remote-node", "/*/nodes/node[@type='remote']/@name",
     "{} is a remote or guest node, which cannot be handed back safely. Remove it, and add it after the takeover with "
     "`troupe join --light`"},
    {"bundle", "/*/resources/bundle/@id",
     "{} is a bundle, and its containers cannot be adopted. Migrate with `troupe import-cib` and a restart"},
    {"resource-failed", "/*/resources//resource[@failed='true' or @blocked='true']/@id",
     "{0} has failed or is blocked. Fix the cause, then run `crm_resource --cleanup --resource {0}`"},
    {"all-stopped", "/*/summary/cluster_options[@stop-all-resources='true']/@stop-all-resources",
     "stop-all-resources is {}. Unset it, or migrate with `troupe import-cib`"},
};

} // namespace cib_state_detail

pugi::xml_document parse_xml(const std::string& text) {
  pugi::xml_document document;
  if (const auto parsed = document.load_buffer(text.data(), text.size()); !parsed)
    throw step_failure(fmt::format("Pacemaker returned malformed XML: {}", parsed.description()));
  return document;
}

bool is_transferable(const command::attribute_item& item) {
  if (cluster::find_reserved_attribute(item.name) != nullptr || item.name.starts_with("troupe-")) return false;
  return item.node.empty() ? !pacemaker::import_cib::is_cluster_option(item.name)
                           : !pacemaker::import_cib::is_internal_attribute(item.name);
}

attribute_list changes_to_merge(const attribute_list& base, const attribute_list& source,
                                const attribute_list& destination) {
  struct values {
    std::optional<std::string> in_base, in_source, in_destination;
  };
  std::map<cluster::attribute_key, values> all;
  for (const auto& item : base) all[{item.node, item.lasts, item.name}].in_base = item.value;
  for (const auto& item : source) all[{item.node, item.lasts, item.name}].in_source = item.value;
  for (const auto& item : destination) all[{item.node, item.lasts, item.name}].in_destination = item.value;
  attribute_list out;
  for (const auto& [key, value] : all)
    if (value.in_source != value.in_base && value.in_destination == value.in_base)
      out.push_back({key.node, key.lasts, key.name, value.in_source});
  return out;
}

attribute_list with_lifetime(attribute_list all, command::lifetime lasts) {
  std::erase_if(all, [lasts](const auto& item) { return item.lasts != lasts; });
  return all;
}

runtime_state runtime_state_of(const std::string& cib, stamp now) {
  using cib_state_detail::add_attributes;
  using pacemaker::cib::is_true;
  using state = command::ticket_state;
  const auto read = must(pacemaker::cib::parse(cib));
  runtime_state out;
  add_attributes(out, {}, command::lifetime::forever, read.options, now);
  for (const auto& node : read.nodes) {
    add_attributes(out, node.uname, command::lifetime::forever, node.attributes, now);
    for (const auto& status : read.states)
      if (status.id == node.id) add_attributes(out, node.uname, command::lifetime::reboot, status.transient, now);
  }
  for (const auto& ticket : read.tickets)
    if (is_true(ticket.granted))
      out.tickets.push_back({std::string(ticket.id), is_true(ticket.standby) ? state::standby : state::granted});
  return out;
}

bool is_in_maintenance(const std::string& cib, stamp now) {
  const auto read = must(pacemaker::cib::parse(cib));
  return pacemaker::cib::is_true(
      pacemaker::cib::evaluate_one(read.options, "maintenance-mode", pacemaker::import_cib::at(now)).value_or(""));
}

std::vector<planned_action> disruptive_actions(const std::string& graph) {
  const auto document = parse_xml(graph);
  std::vector<planned_action> out;
  for (const auto& each : document.select_nodes("//action_set/rsc_op | //action_set/crm_event[@operation='stonith']")) {
    const auto resource = each.node().child("primitive");
    const std::string action = each.node().attribute("operation").value();
    if (action == "monitor" || action == "cancel" || action == "notify" || action == "delete") continue;
    if (std::string_view(resource.attribute("class").value()) == "stonith") continue;
    out.push_back({action == "stonith" ? "fence" : action, resource.attribute("id").value(),
                   each.node().attribute("on_node").value()});
  }
  return out;
}

bool has_probes(const std::string& graph) {
  const auto* probes = "//action_set/rsc_op[@operation='monitor'][not(attributes/@CRM_meta_interval > 0)]";
  return !parse_xml(graph).select_nodes(probes).empty();
}

std::vector<blocker> status_blockers(const std::string& status, const config::cluster& target) {
  const auto document = parse_xml(status);
  std::vector<blocker> out;
  const auto add = [&](const char* kind, const std::string& subject, const char* text) {
    if (std::ranges::none_of(out, [&](const auto& b) { return b.kind == kind && b.subject == subject; }))
      out.push_back({kind, subject, fmt::format(fmt::runtime(text), subject)});
  };
  for (const auto& rule : cib_state_detail::status_rules)
    for (const auto& each : document.select_nodes(rule.path)) add(rule.kind, each.attribute().value(), rule.text);
  for (const auto& each : document.select_nodes("/*/nodes/node[@type!='remote']/@name")) {
    const node_name name{each.attribute().value()};
    if (std::ranges::none_of(target.nodes, [&](const auto& n) { return n.name == name && !n.witness; }))
      add("node-missing", name.text, "Node {} is missing from the new configuration. Add it under the same name");
  }
  for (const auto& each : document.select_nodes("/*/resources//resource[@active='true'][not(ancestor::bundle)]"
                                                "[not(starts-with(@resource_agent, 'stonith:'))]/@id")) {
    const std::string id = each.attribute().value();
    const auto matches = [&](const auto& r) { return r.name.text == id || r.name.text == id.substr(0, id.find(':')); };
    if (std::ranges::none_of(target.resources, matches))
      add("resource-missing", id,
          "{} is running, but is missing from the new configuration. Stop it, or define it with --config");
  }
  return out;
}

} // namespace troupe::cli::takeover
