// crm_ticket. Troupe's state "standby" is Pacemaker's "granted" with the standby flag.
#include "tools/agent_commands/dispatch.hpp"
#include "tools/agent_commands/views/attributes.hpp"

#include <fmt/format.h>

namespace troupe::agent_commands {

using command::ticket_state;

// --force is the confirmation of the fencing.
static void revoke_ticket(session& s, const std::string& name) {
  const operations::revoke_ticket request{.ticket = name, .may_fence_any = true};
  const auto answer = s.ask<console::ordered>(console::order{command::operation_requested{request}}).what;
  if (answer.refused != refusal::none) throw command_error(error, std::string(plain_text(answer.refused)));
  for (const auto& line : s.ask<console::operation_list>(console::ask_operations{answer.index}).lines)
    if (line.id == answer.index && line.ended && line.why) throw command_error(error, line.why->text);
}

static void change_ticket(session& s, const std::string& name, ticket_state current, std::string_view verb) {
  auto next = verb == "grant"    ? ticket_state::granted
              : verb == "revoke" ? ticket_state::revoked
                                 : ticket_state::standby;
  if (next == ticket_state::revoked) return revoke_ticket(s, name);
  if (next == ticket_state::standby && current == ticket_state::revoked)
    throw command_error(unimplemented, name + " is not granted, so it cannot be put in standby");
  s.submit(console::order{command::ticket_set{name, next}});
}

static void show_ticket(session& s, const std::string& name, ticket_state state, const given& query) {
  bool granted = state != ticket_state::revoked, standby = state == ticket_state::standby;
  if (query.name == "raw") return s.print(name);
  if (query.name == "get-attr") return s.print(bool_text(query.value == "granted" ? granted : standby));
  auto details = query.name == "details" ? fmt::format(" (granted={}, standby={})", granted, standby) : "";
  s.print(fmt::format("{}\t{} {:<9}{}", name, granted ? "granted" : "revoked", standby ? "[standby]" : "", details));
}

call crm_ticket(const word_list& words, const surroundings&) {
  options in({{'l', "info"},
              {'L', "details"},
              {'w', "raw"},
              {'G', "get-attr", takes::value},
              {'g', "grant"},
              {'r', "revoke"},
              {'s', "standby"},
              {'t', "ticket", takes::value},
              {'d', "default", takes::value},
              {'f', "force"},
              {'Q', "quiet"}},
             words);
  auto all = in.all_of({"info", "details", "raw", "get-attr", "grant", "revoke", "standby"});
  if (all.size() != 1)
    throw command_error(
        usage, "exactly one of --info, --details, --raw, --get-attr, --grant, --revoke or --standby is required");
  const auto& chosen = all.front();
  bool needs_force = chosen.name == "grant" || chosen.name == "revoke",
       changes = needs_force || chosen.name == "standby";
  auto only = changes || chosen.name == "get-attr" ? in.required("ticket") : in.value("ticket").value_or("");
  if (!in.flag("force") && needs_force)
    throw command_error(not_permitted, "Ticket modification not allowed. Check the other sites, then add --force.");
  if (chosen.name == "get-attr" && chosen.value != "granted" && chosen.value != "standby")
    throw command_error(no_such, "a ticket has only the attributes granted and standby in Troupe");
  in.accept({"quiet", "default"}); // both attributes always have a value
  in.refuse_unread();
  return {[=](session& s, pugi::xml_node) {
    auto tickets = tickets_of(s);
    if (!only.empty() && !tickets.contains(only)) throw command_error(no_such, "No such ticket '" + only + "'");
    if (changes) return change_ticket(s, only, tickets[only], chosen.name);
    for (const auto& [name, state] : tickets)
      if (only.empty() || name == only) show_ticket(s, name, state, chosen);
  }};
}

} // namespace troupe::agent_commands
