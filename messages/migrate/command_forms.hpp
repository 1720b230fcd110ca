// Commands and fields that levels up to 8 carry in another form. Frozen.
//
//   late_power_off                                           the failure of fence attempt 0
//   storage_report, ticket_set, fork_report, alert_progress  a single attribute
//   act::migrate_to                                          the precondition that the target has no instance
//   directive::boot                                          the first cause of the command
//   directive::ticket                                        the note
#pragma once

#include "messages/command/command.hpp"

namespace troupe::compat {

command::fence_failed stored_form(const command::late_power_off& c);
command::attributes stored_form(const command::storage_report& c);
command::attributes stored_form(const command::ticket_set& c);
command::attributes stored_form(const command::fork_report& c);
command::attributes stored_form(const command::alert_progress& c);

std::vector<command::relies_on> stored_preconditions(const command::act& c);
std::string stored_note(const command::directive& c);
command::provenance stored_provenance(const command::command& c);

// The inverse of all of these.
command::command typed_command(command::command stored);

} // namespace troupe::compat
