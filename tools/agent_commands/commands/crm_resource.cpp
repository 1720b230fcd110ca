#include "tools/agent_commands/commands/crm_resource.hpp"

#include <map>

namespace troupe::agent_commands {

namespace {

struct resource_command {
  void (*run)(session&, const resource_request&);
  bool needs_resource;
  std::set<std::string_view> modifiers; // any other option is refused
};

std::map<std::string_view, resource_command> resource_commands() {
  return {
      {"list", {list_resources, false, {"output-as"}}},
      {"list-raw", {list_instances, false, {}}},
      {"list-operations", {list_operations, false, {"node"}}},
      {"list-all-operations", {list_operations, false, {"node"}}},
      {"locate", {locate_resource, true, {"output-as"}}},
      {"query-xml", {show_resource_xml, true, {}}},
      {"query-xml-raw", {show_resource_xml, true, {}}},
      {"get-parameter", {get_parameter, true, {"meta"}}},
      {"set-parameter", {set_parameter, true, {"meta", "parameter-value", "force"}}},
      {"delete-parameter", {set_parameter, true, {"meta", "force"}}},
      {"move", {move_resource, true, {"node", "lifetime", "promoted", "master", "force"}}},
      {"ban", {ban_resource, true, {"node", "lifetime", "promoted", "master", "force"}}},
      {"clear", {clear_resource, true, {"node", "expired", "promoted", "master", "force"}}},
      {"cleanup", {clean_up_resource, false, {"node", "force"}}},
      {"refresh", {clean_up_resource, false, {"node", "force"}}},
      {"restart", {restart_resource, true, {"node", "timeout"}}},
      {"wait", {wait_until_idle, false, {"timeout"}}},
  };
}

options resource_options(const word_list& words) {
  return {{{'L', "list"},
           {'l', "list-raw"},
           {'O', "list-operations"},
           {'o', "list-all-operations"},
           {'W', "locate"},
           {'q', "query-xml"},
           {'w', "query-xml-raw"},
           {'g', "get-parameter", takes::value},
           {'p', "set-parameter", takes::value},
           {'d', "delete-parameter", takes::value},
           {'M', "move"},
           {'B', "ban"},
           {'U', "clear"},
           {'C', "cleanup"},
           {'R', "refresh"},
           {'P', "refresh"},
           {0, "restart"},
           {0, "wait"},
           {'F', "fail"},
           {'r', "resource", takes::value},
           {'N', "node", takes::value},
           {'H', "node", takes::value},
           {'v', "parameter-value", takes::value},
           {'u', "lifetime", takes::value},
           {'T', "timeout", takes::value},
           {'t', "resource-type", takes::value},
           {'m', "meta"},
           {'z', "utilization"},
           {'e', "expired"},
           {0, "promoted"},
           {0, "master"},
           {'f', "force"},
           {'Q', "quiet"},
           {0, "output-as", takes::value}},
          words,
          unimplemented};
}

} // namespace

resource_target managed_target(session& s, const std::string& id) {
  auto target = target_named(s, id);
  if (target.device != nullptr)
    throw command_error(unimplemented,
                        id + " is a fence device, which is not a resource in Troupe. Use `troupe device`.");
  return target;
}

call crm_resource(const word_list& words, const surroundings& from) {
  auto in = resource_options(words);
  if (in.flag("utilization"))
    throw command_error(unimplemented, "--utilization is not supported: set uses in [resource.NAME]");
  if (in.flag("fail")) throw command_error(unimplemented, "--fail is not supported: only monitors detect failures");
  auto commands = resource_commands();
  std::set<std::string_view> names;
  for (const auto& each : commands) names.insert(each.first);
  auto chosen = in.command(names);
  const auto& what = commands.at(chosen.name.empty() ? "list" : chosen.name);
  in.accept(what.modifiers);
  in.accept({"resource", "quiet", "resource-type"}); // Pacemaker uses the type only for --delete
  in.refuse_unread();

  bool own_by_default = what.needs_resource || what.run == clean_up_resource;
  resource_request r{.id = in.value("resource").value_or(own_by_default ? from.resource : ""),
                     .node = in.value("node").value_or(""),
                     .parameter = chosen.value,
                     .timeout = in.time("timeout", std::chrono::hours{1}),
                     .quiet = in.flag("quiet"),
                     .force = in.flag("force"),
                     .meta = in.flag("meta"),
                     .promoted = in.flag("promoted") || in.flag("master"),
                     .expired = in.flag("expired")};
  if (r.id.empty() && ((what.needs_resource && !r.expired) || in.flag("resource")))
    throw command_error(usage, "Must supply a resource id with -r");
  if (in.flag("node")) in.required("node");
  if (chosen.name == "set-parameter") r.value = in.required("parameter-value");
  if (auto text = in.value("lifetime")) {
    r.lifetime = parse_iso_duration(*text);
    if (!r.lifetime)
      throw command_error(usage, "invalid lifetime '" + *text +
                                     "': use a duration such as PT5M or P2D, without months or years");
  }
  auto run = [r, action = what.run](session& s, pugi::xml_node xml) mutable {
    r.xml = xml;
    action(s, r);
  };
  return {run, in.wants_xml()};
}

} // namespace troupe::agent_commands
