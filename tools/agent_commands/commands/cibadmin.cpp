// cibadmin --query, and crm_verify.
#include "conf/password_patterns.hpp"
#include "messages/types/printable.hpp"
#include "tools/agent_commands/dispatch.hpp"
#include "tools/agent_commands/views/cib.hpp"

#include <fmt/format.h>

namespace troupe::agent_commands {

static std::string xpath_of_scope(const std::string& scope) {
  const std::set<std::string> sections{"nodes",       "resources", "constraints",      "crm_config", "rsc_defaults",
                                       "op_defaults", "acls",      "fencing-topology", "tags",       "alerts"};
  if (scope == "cib" || scope == "all") return "/cib";
  if (scope == "configuration" || scope == "status") return "/cib/" + scope;
  if (sections.contains(scope)) return "/cib/configuration/" + scope;
  throw command_error(
      usage, fmt::format("unknown scope '{}': use configuration, status, {}", scope, fmt::join(sections, ", ")));
}

// As in Pacemaker, an attribute that matches stands for its element.
static std::vector<pugi::xml_node> select_elements(const pugi::xml_document& doc, const std::string& xpath) {
  pugi::xpath_node_set found;
  try {
    found = doc.select_nodes(xpath.c_str());
  } catch (const pugi::xpath_exception& wrong) {
    throw command_error(usage,
                        fmt::format("'{}' is not an XPath expression that selects elements: {}", xpath, wrong.what()));
  }
  found.sort();
  std::vector<pugi::xml_node> out;
  for (const auto& each : found)
    out.push_back(each.attribute() ? each.parent() : each.node() == doc ? doc.first_child() : each.node());
  if (out.empty()) throw command_error(no_such, "Call failed: No such device or address: nothing matches " + xpath);
  return out;
}

static std::string path_of(pugi::xml_node e) {
  if (e.type() != pugi::node_element) return {};
  auto id = e.attribute("id");
  return path_of(e.parent()) + "/" + e.name() + (id ? fmt::format("[@id='{}']", printable(id.value())) : "");
}

call cibadmin(const word_list& words, const surroundings&) {
  options in({{'Q', "query"},
              {'A', "xpath", takes::value},
              {'o', "scope", takes::value},
              {0, "obj_type", takes::value},
              {'e', "node-path"},
              {'n', "no-children"},
              {'l', "local"},
              {'s', "sync-call"},
              {'t', "timeout", takes::value}},
             words, unimplemented);
  if (!in.flag("query"))
    throw command_error(unimplemented, "--query is required. To change the cluster, use `troupe`.");
  auto part = in.command({"xpath", "scope", "obj_type"});
  auto xpath = part.name == "xpath" ? part.value : xpath_of_scope(part.name.empty() ? "cib" : part.value);
  bool paths = part.name == "xpath" && in.flag("node-path"), shallow = in.flag("no-children");
  in.accept({"local", "sync-call", "timeout"}); // the local daemon answers at once
  in.refuse_unread();
  return {[=](session& s, pugi::xml_node) {
    pugi::xml_document doc, answer;
    add_cib(doc, s);
    auto found = select_elements(doc, xpath);
    if (paths) {
      for (auto e : found) s.print(path_of(e));
      return;
    }
    const std::string_view value = found.size() == 1 ? found.front().attribute("value").value() : "";
    if (value.find(conf::mask) != std::string_view::npos) throw command_error(not_permitted, "the value is secret");
    auto parent = found.size() == 1 ? answer.root() : answer.append_child("xpath-query");
    for (auto e : found)
      if (auto copy = parent.append_copy(e); shallow) copy.remove_children();
    s.out += xml_text(answer.first_child());
  }};
}

// The daemon accepts only valid configurations, so the live one is valid if there is one.
call crm_verify(const word_list& words, const surroundings&) {
  options in({{'L', "live-check"}, {0, "output-as", takes::value}}, words);
  if (!in.flag("live-check"))
    throw command_error(usage, "--live-check is required. To check a file, run `troupe check`.");
  bool as_xml = in.wants_xml();
  in.refuse_unread();
  return {[](session& s, pugi::xml_node) { s.nodes(); }, as_xml};
}

} // namespace troupe::agent_commands
