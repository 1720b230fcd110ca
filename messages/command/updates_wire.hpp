// The commands of updates.hpp and their records on the wire. Only for the codecs of commands and records.
#pragma once

#include "messages/command/command_wire.hpp"
#include "messages/command/update_records.hpp"

#include <state.capnp.h>

namespace troupe::updates_wire {

void write(wire::command::StorageReport::Builder w, const command::storage_report& c);
command::storage_report read(wire::command::StorageReport::Reader r);
void write(wire::command::Evacuation::Builder w, const command::evacuation& c);
command::evacuation read(wire::command::Evacuation::Reader r);
void write(wire::command::PlugReport::Builder w, const command::plug_report& c);
command::plug_report read(wire::command::PlugReport::Reader r);
void write(wire::state::Plug::Builder w, const cluster::plug_key& key, const cluster::plug_record& record);
cluster::plug_record read(wire::state::Plug::Reader r);
void write(wire::command::TokenCreated::Builder w, const command::token_created& c);
command::token_created read(wire::command::TokenCreated::Reader r);
void write(wire::state::Token::Builder w, const cluster::token_record& record);
cluster::token_record read(wire::state::Token::Reader r);
void write(wire::command::Ticket::Builder w, const command::ticket_set& c);
command::ticket_set read(wire::command::Ticket::Reader r);
void write(wire::command::ForkReport::Builder w, const command::fork_report& c);
command::fork_report read(wire::command::ForkReport::Reader r);
void write(wire::command::AlertProgress::Builder w, const command::alert_progress& c);
command::alert_progress read(wire::command::AlertProgress::Reader r);
void write(wire::state::StorageAccess::Builder w, const node_name& node, const cluster::storage_record& record);
cluster::storage_record read(wire::state::StorageAccess::Reader r);
void write(wire::state::Recovery::Builder w, const cluster::recovery_record& record);
cluster::recovery_record read(wire::state::Recovery::Reader r);

} // namespace troupe::updates_wire
