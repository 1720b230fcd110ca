// The `on-loss` policies of tickets. They apply to every command that changes a ticket.
#pragma once

#include "actors/cluster/state.hpp"

namespace troupe::cluster::rules {

// Follows each write of the ticket's state. A revocation freezes resources. A grant or standby ends the ticket's
// claims. Fencing needs a confirmation, which only the operation revoke_ticket carries.
void apply_ticket_policies(transaction& t, const std::string& ticket, const std::string& owner);

void freeze_for_ticket(transaction& t, const std::string& subject, const std::string& ticket, const std::string& owner);

} // namespace troupe::cluster::rules
