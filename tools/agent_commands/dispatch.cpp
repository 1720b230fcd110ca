#include "tools/agent_commands/dispatch.hpp"

#include <fmt/format.h>

#include <map>

namespace troupe::agent_commands {

template <auto Read>
static call attribute_command(const word_list& words, const surroundings& from) {
  return attribute_call(Read(words, from));
}

static call pacemakerd(const word_list&, const surroundings&) {
  throw command_error(usage, "only --version is supported: this cluster's daemon is trouped");
}

// The answer to --version and --help, which need no daemon.
static std::optional<std::string> fixed_answer(const std::string& command, const word_list& words) {
  if (words.size() != 1) return {};
  if (words[0] == "--version" || words[0] == "-$") return fmt::format("Pacemaker {}", pacemaker_version);
  if (words[0] != "--help" && words[0] != "--help-all" && words[0] != "-?") return {};
  return fmt::format("Usage: {0} [OPTION...]\n\nThis is Troupe's replacement for {0} of Pacemaker {1}.\n"
                     "docs/reference/pacemaker-commands.md in Troupe's manual lists the supported options.",
                     command, pacemaker_version);
}

call read_call(const std::string& command, const word_list& words, const surroundings& from) {
  const std::map<std::string, call (*)(const word_list&, const surroundings&)> readers{
      {"attrd_updater", attribute_command<read_attrd_updater>},
      {"cibadmin", cibadmin},
      {"crm_attribute", attribute_command<read_crm_attribute>},
      {"crm_failcount", crm_failcount},
      {"crm_master", attribute_command<read_crm_master>},
      {"crm_mon", crm_mon},
      {"crm_node", crm_node},
      {"crm_resource", crm_resource},
      {"crm_simulate", crm_simulate},
      {"crm_standby", crm_standby},
      {"crm_ticket", crm_ticket},
      {"crm_verify", crm_verify},
      {"crmadmin", crmadmin},
      {"pacemakerd", pacemakerd},
      {"stonith_admin", stonith_admin}};
  auto reader = readers.find(command);
  if (reader == readers.end())
    throw command_error(usage, "run this program through a link named after a Pacemaker command, such as crm_mon. "
                               "Agents have these links in their PATH.");
  if (auto text = fixed_answer(command, words)) return {[text](session& s, pugi::xml_node) { s.print(*text); }};
  return reader->second(words, from);
}

int run_command(const std::string& command, const word_list& words, session& s) {
  auto request = fmt::format("{} {}", command, fmt::join(words, " "));
  pugi::xml_document doc;
  call work;
  try {
    // Bad options are reported even if the daemon, which knows the node's name, is down.
    auto guessed = s.from;
    if (guessed.node.empty()) guessed.node = guessed.host;
    work = read_call(command, words, guessed);
    if (s.from.node.empty() && !fixed_answer(command, words)) {
      s.from.node = s.node_status().node.text;
      work = read_call(command, words, s.from);
    }
    auto xml = work.as_xml ? begin_result(doc, request) : pugi::xml_node{};
    work.run(s, xml);
    if (xml) s.out = end_result(xml);
    return s.exit_status;
  } catch (const command_error& e) {
    s.out = work.as_xml ? end_result(begin_result(doc, request), e.code, e.what()) : "";
    s.warn(command + ": " + e.what());
    return e.code;
  }
}

} // namespace troupe::agent_commands
