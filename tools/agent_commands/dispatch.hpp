// Pacemaker's commands, answered by Troupe's daemon. The name under which the program is called selects the command.
//
// A call is answered as by Pacemaker 2.1.5, or refused with a non-zero status (docs/reference/pacemaker-commands.md).
// A command first reads all its options without side effects, and returns the work to do.
#pragma once

#include "tools/agent_commands/options.hpp"
#include "tools/agent_commands/session.hpp"
#include "tools/agent_commands/views/xml.hpp"

namespace troupe::agent_commands {

using word_list = std::vector<std::string>;

struct call {
  // `xml` is the <pacemaker-result> element, or null for text output.
  std::function<void(session&, pugi::xml_node xml)> run;
  bool as_xml = false;
};

call read_call(const std::string& command, const word_list& words, const surroundings& from);
// Returns the exit code, and leaves the output in the session. An empty `from.node` is looked up.
int run_command(const std::string& command, const word_list& words, session& s);

// In commands/:
call attribute_call(const result<attribute_order>& order);
call cibadmin(const word_list& words, const surroundings& from);
call crm_failcount(const word_list& words, const surroundings& from);
call crm_mon(const word_list& words, const surroundings& from);
call crm_node(const word_list& words, const surroundings& from);
call crm_resource(const word_list& words, const surroundings& from);
call crm_simulate(const word_list& words, const surroundings& from);
call crm_standby(const word_list& words, const surroundings& from);
call crm_ticket(const word_list& words, const surroundings& from);
call crm_verify(const word_list& words, const surroundings& from);
call crmadmin(const word_list& words, const surroundings& from);
call stonith_admin(const word_list& words, const surroundings& from);

} // namespace troupe::agent_commands
