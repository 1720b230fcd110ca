#include "tools/agent_commands/cluster_text.hpp"
#include "tools/agent_commands/views/attributes.hpp"
#include "tools/agent_commands/views/cib.hpp"
#include "tools/agent_commands/views/resource_tree.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <cctype>
#include <set>

namespace troupe::agent_commands {

static void add_attribute_set(pugi::xml_node parent, const char* tag, const std::string& id,
                              const attribute_map& values) {
  if (values.empty()) return;
  auto set = add_element(parent, tag, {{"id", id}});
  for (const auto& [name, value] : values) add_element(set, "nvpair", {{"name", name}, {"value", value}});
}

// Troupe does not store the names of sets. SAP's tools select their attributes by set, and all of them share a prefix.
static void add_properties(pugi::xml_node crm_config, session& s) {
  constexpr auto forever = command::lifetime::forever;
  add_attribute_set(crm_config, "cluster_property_set", "cib-bootstrap-options", derived_attributes(s, {}, forever));
  std::map<std::string, attribute_map> sets;
  for (const auto& [name, value] : stored_attributes(s, {}, forever))
    sets[name.starts_with("hana_") ? "SAPHanaSR" : "cluster"][name] = value;
  for (const auto& [id, values] : sets) add_attribute_set(crm_config, "cluster_property_set", id, values);
}

namespace {
struct recorded_operation {
  std::string id, task, interval_ms = "0";
  int exit_status = 0;
  bool pending = false;
};
} // namespace

static pugi::xml_node add_operation(pugi::xml_node history, const node_name& node, const recorded_operation& op) {
  constexpr int unknown_result = 193;
  constexpr const char* key = "0:0:0:00000000-0000-0000-0000-000000000000";
  std::string resource = history.attribute("id").value();
  int call = op.pending ? -1 : history.last_child().attribute("call-id").as_int() + 1;
  int status = op.pending ? -1 : 0, rc = op.pending ? unknown_result : op.exit_status;
  return add_element(history, "lrm_rsc_op",
                     {{"id", resource + op.id},
                      {"operation_key", fmt::format("{}_{}_{}", resource, op.task, op.interval_ms)},
                      {"operation", op.task},
                      {"crm_feature_set", feature_set},
                      {"transition-key", key},
                      {"transition-magic", fmt::format("{}:{};{}", status, rc, key)},
                      {"on_node", node.text},
                      {"call-id", std::to_string(call)},
                      {"rc-code", std::to_string(rc)},
                      {"op-status", std::to_string(status)},
                      {"interval", op.interval_ms}});
}

// Troupe keeps states instead of operations. This writes the shortest history that leads to the state.
static void add_history(pugi::xml_node resources, session& s, const resource_view& r, const node_name& node) {
  auto history =
      add_element(resources, "lrm_resource", {{"id", r.id}, {"type", r.agent.type}, {"class", r.agent.standard}});
  if (!r.agent.provider.empty()) set_attributes(history, {{"provider", r.agent.provider}});
  auto holder = std::ranges::find(r.holders, node, &console::holder_line::node);
  recorded_operation last{.id = "_last_0", .task = "stop"};
  if (holder != r.holders.end()) {
    last.task = last_operation(*holder);
    last.pending = holder->open.has_value();
  }
  bool still_failed = r.is_on(node) && r.is_failed() && !last.pending;
  if (still_failed) add_operation(history, node, last);
  for (const auto& f : s.cluster().failures) {
    if (f.resource.text != r.name || f.node != node) continue;
    auto failed = operation_of(s.configuration(), f);
    set_attributes(
        add_operation(history, node, {"_last_failure_0", failed.task, failed.interval_ms, std::max(f.exit_code, 1)}),
        {{"exit-reason", f.note}, {"last-rc-change", epoch_text(f.last)}});
    if (!still_failed && r.is_on(node)) add_operation(history, node, {.id = "_stop_0", .task = "stop"});
  }
  if (!still_failed) add_operation(history, node, last);
}

static void add_node_state(pugi::xml_node status, session& s, const console::member_line& m,
                           const std::vector<const resource_view*>& primitives) {
  bool member = m.here == console::presence::joined;
  auto id = node_id(m.node);
  auto state = add_element(status, "node_state",
                           {{"id", id},
                            {"uname", m.node.text},
                            {"in_ccm", bool_text(member)},
                            {"crmd", is_reported_online(s.status(), m) ? "online" : "offline"},
                            {"join", member ? "member" : "down"},
                            {"expected", member || is_unclean(m) ? "member" : "down"}});
  add_attribute_set(add_element(state, "transient_attributes", {{"id", id}}), "instance_attributes",
                    "status-" + m.node.text, all_attributes(s, m.node, command::lifetime::reboot));
  auto resources = add_element(state, "lrm", {{"id", id}}).append_child("lrm_resources");
  std::set<std::string> failed_and_stopped;
  for (const auto& f : s.cluster().failures)
    if (f.node == m.node) failed_and_stopped.insert(f.resource.text);
  for (const auto* r : primitives) {
    if (!r->is_on(m.node)) continue;
    add_history(resources, s, *r, m.node);
    failed_and_stopped.erase(r->name);
  }
  for (const auto* r : primitives)
    if (failed_and_stopped.erase(r->name) > 0) add_history(resources, s, *r, m.node);
}

// The oldest schema with the role "Promoted". Pacemaker 3 accepts it too, and deprecates "none".
static constexpr const char* cib_schema = "pacemaker-3.7";

// Pacemaker's tools refuse a CIB that violates its schema. Troupe allows names that begin with a digit, one name in
// several kinds of sections, and agent classes of its own.
static bool fits_schema(pugi::xml_node configuration) {
  const auto is_name_start = [](char c) { return std::isalpha(static_cast<unsigned char>(c)) != 0 || c == '_'; };
  const auto is_name_part = [&](char c) { return is_name_start(c) || (c >= '0' && c <= '9') || c == '-' || c == '.'; };
  std::set<std::string_view> ids;
  return !configuration.find_node([&](pugi::xml_node e) {
    const std::string_view tag = e.name(), id = e.attribute("id").value(), kind = e.attribute("class").as_string("ocf");
    if (kind != "ocf" && kind != "systemd" && kind != "lsb" && kind != "stonith") return true;
    if (id.empty() || tag == "node" || tag == "resource_ref") return false;
    return !is_name_start(id.front()) || !std::ranges::all_of(id, is_name_part) || !ids.insert(id).second;
  });
}

pugi::xml_node add_cib(pugi::xml_document& doc, session& s) {
  const auto& c = s.cluster();
  auto cib = add_element(doc, "cib",
                         {{"crm_feature_set", feature_set},
                          {"validate-with", cib_schema},
                          {"epoch", std::to_string(c.configuration.value)},
                          {"num_updates", std::to_string(c.index.value - c.configuration.value)},
                          {"admin_epoch", "0"},
                          {"have-quorum", has_quorum(s.status()) ? "1" : "0"}});
  if (const auto& change = s.configured().applied)
    set_attributes(
        cib,
        {{"cib-last-written", date_text(change->at)}, {"update-origin", change->node}, {"update-client", "troupe"}});
  if (has_quorum(s.status())) set_attributes(cib, {{"dc-uuid", node_id(s.status().replica.leader)}});
  auto configuration = add_cib_configuration(cib, s);
  add_properties(configuration.child("crm_config"), s);
  for (auto node : configuration.child("nodes").children()) {
    node_name name{node.attribute("uname").value()};
    add_attribute_set(node, "instance_attributes", "nodes-" + name.text,
                      all_attributes(s, name, command::lifetime::forever));
  }
  auto status = cib.append_child("status");
  auto tree = resources_of(s);
  auto primitives = primitives_of(tree);
  for (const auto& m : c.members)
    if (m.configured) add_node_state(status, s, m, primitives);
  for (const auto& [name, state] : tickets_of(s))
    add_element(ensure_child(status, "tickets"), "ticket_state",
                {{"id", name},
                 {"granted", bool_text(state != command::ticket_state::revoked)},
                 {"standby", bool_text(state == command::ticket_state::standby)}});
  add_missing_ids(cib);
  if (!fits_schema(configuration)) set_attributes(cib, {{"validate-with", "none"}});
  return cib;
}

} // namespace troupe::agent_commands
