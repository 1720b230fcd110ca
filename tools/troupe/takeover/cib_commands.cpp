#include "tools/troupe/takeover/cib_commands.hpp"

#include "tools/pacemaker/cib/values.hpp"

#include <fmt/chrono.h>
#include <fmt/format.h>

#include <algorithm>

namespace troupe::cli::takeover {

namespace cib_commands_detail {

using command::directive_kind;

// Values follow '=', because Pacemaker 2.1.5 reads a separate -INFINITY as options.
std::string attribute_command(const command::attribute_item& item, cib_kind kind = cib_kind::live) {
  const auto node = " --node=" + shell_quoted(item.node.text);
  const auto* transient = kind == cib_kind::live ? "attrd_updater" : "crm_attribute --type=status";
  const std::string program = item.lasts == command::lifetime::reboot ? transient + node
                              : item.node.empty()                     ? "crm_attribute --type=crm_config"
                                                                      : "crm_attribute --type=nodes" + node;
  return program + " --name=" + shell_quoted(item.name) +
         (item.value ? " --update=" + shell_quoted(*item.value) : " --delete");
}

std::string node_command(const command::directive& d, std::optional<std::string> value) {
  return attribute_command({node_name{d.subject}, command::lifetime::forever,
                            d.kind == directive_kind::standby ? "standby" : "maintenance", std::move(value)});
}

struct cib_resource {
  std::string id; // of the clone, if the resource or group is cloned; empty: not in the CIB
  bool promotable = false;
  const char* promoted = "Promoted";
  const char* unpromoted = "Unpromoted";
};

cib_resource find_resource(pugi::xml_node cib, const std::string& name) {
  auto element = cib.child("configuration").child("resources").find_node([&](pugi::xml_node e) {
    return name == e.attribute("id").value();
  });
  if (!element) return {};
  if (const auto clone = element.select_node("parent::clone | parent::master").node()) element = clone;
  const auto option = element.select_node("meta_attributes/nvpair[@name='promotable']/@value").attribute();
  cib_resource out{element.attribute("id").value(),
                   std::string_view(element.name()) == "master" || pacemaker::cib::is_true(option.value())};
  const std::string_view schema = cib.attribute("validate-with").value();
  if (pacemaker::cib::compare_versions(schema.substr(schema.find('-') + 1), "3.7") < 0) {
    out.promoted = "Master";
    out.unpromoted = "Slave";
  }
  return out;
}

std::string meta_command(const cib_resource& r, const char* name, const char* value) {
  return fmt::format("crm_resource --resource={} --meta --set-parameter={} --parameter-value={}", shell_quoted(r.id),
                     name, value);
}

// `crm_resource --move` refuses the node where the resource runs. These IDs let `crm_resource --clear` work.
std::string location_command(const cib_resource& r, const command::directive& d) {
  const bool ban = d.kind == directive_kind::ban;
  const auto& node = ban ? d.node.text : d.to.text;
  const auto id = ban ? fmt::format("cli-ban-{}-on-{}", r.id, node) : "cli-prefer-" + r.id;
  const auto* score = ban ? "-INFINITY" : "INFINITY";
  const auto* role = (ban ? d.role == config::role::promoted : r.promotable) ? r.promoted : "Started";
  auto xml = fmt::format(R"(<rsc_location id="{}" rsc="{}" role="{}")", id, r.id, role);
  if (d.expires)
    xml += fmt::format(R"(><rule id="{0}-rule" score="{1}" boolean-op="and">)"
                       R"(<expression id="{0}-expr" attribute="#uname" operation="eq" value="{2}"/>)"
                       R"(<date_expression id="{0}-lifetime" operation="lt" end="{3:%Y-%m-%d %H:%M:%S}Z"/>)"
                       "</rule></rsc_location>",
                       id, score, node,
                       fmt::gmtime(std::chrono::ceil<std::chrono::seconds>(d.expires->time_since_epoch()).count()));
  else
    xml += fmt::format(R"( node="{}" score="{}"/>)", node, score);
  return fmt::format("cibadmin --delete --scope=constraints --xml-text={}\n"
                     "cibadmin --create --scope=constraints --xml-text={}",
                     shell_quoted(fmt::format(R"(<rsc_location id="{}"/>)", id)), shell_quoted(xml));
}

void add_resource_request(command_list& out, const cib_resource& r, const command::directive& d) {
  if (r.id.empty()) return;
  if (d.kind == directive_kind::maintenance) out.push_back(meta_command(r, "maintenance", "true"));
  if (d.kind == directive_kind::move || d.kind == directive_kind::ban) out.push_back(location_command(r, d));
  if (d.kind != directive_kind::target_role) return;
  const auto* running = r.promotable && d.role != config::role::promoted ? r.unpromoted : "Started";
  out.push_back(meta_command(r, "target-role", d.role == config::role::stopped ? "Stopped" : running));
}

} // namespace cib_commands_detail

command_list attribute_commands(const attribute_list& changes, cib_kind kind) {
  command_list out;
  for (const auto& item : changes) out.push_back(cib_commands_detail::attribute_command(item, kind));
  return out;
}

command_list request_commands(const std::string& cib, const runtime_state& current, const runtime_state& wanted) {
  using namespace cib_commands_detail;
  const auto document = parse_xml(cib);
  const auto nodes = document.first_element_by_path("cib/configuration/nodes");
  command_list out;
  for (const auto& d : current.directives) out.push_back(node_command(d, std::nullopt));
  for (const auto& d : wanted.directives) {
    if (d.subject.empty()) continue;
    const bool for_node = d.kind == directive_kind::standby || d.kind == directive_kind::maintenance;
    if (for_node && nodes.find_child_by_attribute("uname", d.subject.c_str()))
      out.push_back(node_command(d, "on"));
    else
      add_resource_request(out, find_resource(document.child("cib"), d.subject), d);
  }
  for (const auto& ticket : wanted.tickets) {
    const auto program = "crm_ticket --force --ticket=" + shell_quoted(ticket.name);
    out.push_back(program + (ticket.state == command::ticket_state::revoked ? " --revoke" : " --grant"));
    if (ticket.state == command::ticket_state::standby) out.push_back(program + " --standby");
  }
  return out;
}

} // namespace troupe::cli::takeover
