// The text of operations and their causes. No logic reads it.
#pragma once

#include "messages/events/event.hpp"
#include "messages/operations/summary.hpp"

namespace troupe::operations {

description describe(const record& r);
description describe(const request& what);

std::string_view name_of(ending how);

// State, cause and next step, without a final period.
std::string cause_text(const cause& c);       // from the catalog
std::string blocked_text(const cause& c);     // " until n3 is fenced or rejoins" if it has nodes
std::string quorum_loss_text(const cause& c); // of the causes of admission, without the reason
explained_cause explained(const request& what, const cause& c);

// `now` is cluster time. `began` is the date of the request.
summary summary_of(const record& r, stamp now, stamp began);

// Applies the size limits, so that the cause can be stored and sent.
cause limited(cause c);

// The history entry of a command that concerns an operation, from its record after the command.
enum class entry_kind : std::uint8_t { requested, advanced, reported, cancelled };
console::event_data event_of(const record& after, entry_kind by);

// These kinds had their own history entries in released versions. Their renderers replace the general entry.
void project_event(const remove_node& what, const record& after, entry_kind by, console::event_data& entry);
void project_event(const restart& what, const record& after, entry_kind by, console::event_data& entry);
void project_event(const rolling_update& what, const record& after, entry_kind by, console::event_data& entry);
void project_event(const revoke_ticket& what, const record& after, entry_kind by, console::event_data& entry);

} // namespace troupe::operations
