// crm_node and crmadmin.
#include "tools/agent_commands/cluster_text.hpp"
#include "tools/agent_commands/dispatch.hpp"

#include <fmt/format.h>

namespace troupe::agent_commands {

static void answer_node_query(session& s, const given& query) {
  if (query.name == "name") return s.print(s.from.node);
  s.nodes();
  if (query.name == "quorum") return s.print(has_quorum(s.node_status()) ? "1" : "0");
  if (query.name == "partition") return s.print(fmt::format("{} ", fmt::join(partition_of(s.node_status()), " ")));
  auto all = numbers_of(s.node_status());
  if (!all) throw command_error(error, all.error().text);
  for (const auto& n : *all) {
    if (query.name == "list") s.print(fmt::format("{} {} {}", n.number, n.name, n.member ? "member" : "lost"));
    if (query.name == "cluster-id" && n.name == s.from.node) s.print(std::to_string(n.number));
    if (query.name == "name-for-id" && std::to_string(n.number) == query.value) s.print(n.name);
  }
  if (s.out.empty()) throw command_error(no_such, "Node is not known to cluster");
}

call crm_node(const word_list& words, const surroundings&) {
  options in({{'n', "name"},
              {'N', "name-for-id", takes::value},
              {'i', "cluster-id"},
              {'l', "list"},
              {'p', "partition"},
              {'q', "quorum"},
              {'Q', "quiet"}},
             words);
  auto query = in.command({"name", "name-for-id", "cluster-id", "list", "partition", "quorum"});
  in.accept({"quiet"});
  in.refuse_unread();
  if (query.name.empty()) throw command_error(usage, "one of -n, -i, -l, -p, -q or -N NUMBER is required");
  return {[query](session& s, pugi::xml_node) { answer_node_query(s, query); }};
}

static void list_nodes(session& s, const std::string& types, bool quiet, pugi::xml_node xml) {
  auto list = add_element(xml, "nodes");
  for (const auto& m : s.nodes().members) {
    std::string type = !m.runs_in.empty() ? "guest" : m.light ? "remote" : "cluster";
    if (!m.configured || (!types.empty() && types != "all" && types.find(type) == std::string::npos)) continue;
    add_element(list, "node", {{"type", type}, {"name", m.node.text}, {"id", node_id(m.node)}});
    s.print(quiet ? m.node.text : fmt::format("{} node: {} ({})", type, m.node.text, node_id(m.node)));
  }
}

static void show_controller(session& s, const node_name& node, bool quiet, pugi::xml_node xml) {
  auto state = controller_state(s.node_status(), node);
  if (!state) throw command_error(error, node.text + " is not an online node of this cluster");
  add_element(xml, "crmd", {{"node_name", node.text}, {"state", *state}, {"result", "ok"}});
  s.print(quiet ? *state : "Controller on " + node.text + " in state " + *state + ": ok");
}

static void show_dc(session& s, bool quiet, pugi::xml_node xml) {
  const auto& leader = s.node_status().replica.leader.text;
  if (leader.empty()) throw command_error(error, "there is no DC, because this node has no quorum");
  add_element(xml, "dc", {{"node_name", leader}});
  s.print(quiet ? leader : "Designated Controller is: " + leader);
}

call crmadmin(const word_list& words, const surroundings&) {
  options in({{'S', "status", takes::value},
              {'D', "dc_lookup"},
              {'N', "nodes", takes::maybe},
              {'t', "timeout", takes::value},
              {'q', "quiet"},
              {0, "output-as", takes::value}},
             words);
  auto query = in.command({"status", "dc_lookup", "nodes"});
  bool quiet = in.flag("quiet"), as_xml = in.wants_xml();
  in.accept({"timeout"}); // the local daemon answers at once
  in.refuse_unread();
  if (query.name.empty()) throw command_error(usage, "one of --status NODE, --dc_lookup or --nodes is required");
  auto run = [=](session& s, pugi::xml_node xml) {
    if (query.name == "nodes") return list_nodes(s, query.value, quiet, xml);
    if (query.name == "dc_lookup") return show_dc(s, quiet, xml);
    show_controller(s, s.node_named(query.value), quiet, xml);
  };
  return {run, as_xml};
}

} // namespace troupe::agent_commands
