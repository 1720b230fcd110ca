// Reads the XML that Pacemaker's commands print. Pure. Malformed XML throws step_failure.
#pragma once

#include "messages/command/command.hpp"

#include <pugixml.hpp>

namespace troupe::cli::takeover {

using attribute_list = std::vector<command::attribute_item>;

// The state outside the configuration that passes from one cluster manager to the other.
struct runtime_state {
  attribute_list attributes{};
  std::vector<command::directive> directives{};
  std::vector<command::ticket_set> tickets{};
};

struct planned_action {
  std::string action, resource, node; // no resource: fencing
  bool operator==(const planned_action&) const = default;
};

// A reason to refuse. `kind` is stable for scripts.
struct blocker {
  std::string kind, subject, text;
};

pugi::xml_document parse_xml(const std::string& text);

// Neither cluster manager uses the attribute for itself.
bool is_transferable(const command::attribute_item& item);

// A three-way merge: the changes from `base` to `source`, except for attributes that `destination` has changed too.
// An item without a value is a deletion.
attribute_list changes_to_merge(const attribute_list& base, const attribute_list& source,
                                const attribute_list& destination);
attribute_list with_lifetime(attribute_list all, command::lifetime lasts);

// --- the output of `cibadmin -Q` ---
runtime_state runtime_state_of(const std::string& cib, stamp now);
bool is_in_maintenance(const std::string& cib, stamp now);

// --- a transition graph of `crm_simulate` ---
// Monitors, notifications and the actions of fence devices disturb no service, and are omitted.
std::vector<planned_action> disruptive_actions(const std::string& graph);
bool has_probes(const std::string& graph);

// --- the XML of `crm_mon` ---
// `target`: the configuration that would replace Pacemaker's.
std::vector<blocker> status_blockers(const std::string& status, const config::cluster& target);

} // namespace troupe::cli::takeover
