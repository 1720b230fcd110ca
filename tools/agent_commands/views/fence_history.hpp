// Fencing operations, as stonith_admin and crm_mon list them.
#pragma once

#include "tools/agent_commands/session.hpp"
#include "tools/agent_commands/views/xml.hpp"

namespace troupe::agent_commands {

enum class fence_state : std::uint8_t { pending, failed, successful };

struct fence_event {
  node_name target{};
  fence_state state{};
  std::string action{}; // "reboot" or "off"
  std::string executor{};
  stamp at{};
  std::string reason{};
};

// Open attempts, and failures in the target's current boot. This needs no history.
std::vector<fence_event> unresolved_fencing(session& s);
// Open attempts, then the finished ones in the daemon's recent history, newest first.
std::vector<fence_event> fence_history(session& s);
// `all`: the list is not reduced to the last event.
std::string fence_event_text(const fence_event& e, bool all);    // for crm_mon
std::string fence_event_details(const fence_event& e, bool all); // for stonith_admin
void add_fence_event(pugi::xml_node parent, const fence_event& e);

} // namespace troupe::agent_commands
