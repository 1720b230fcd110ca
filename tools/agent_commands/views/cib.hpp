// The cluster as a CIB.
#pragma once

#include "tools/agent_commands/session.hpp"
#include "tools/agent_commands/views/xml.hpp"

namespace troupe::agent_commands {

inline constexpr const char* secret_placeholder = "lrm://"; // as with Pacemaker's cibsecret

// Appends <configuration>, with the active requests as meta attributes and constraints. It has no attributes of nodes
// or of the cluster yet.
pugi::xml_node add_cib_configuration(pugi::xml_node cib, session& s);
// Appends the whole <cib>.
pugi::xml_node add_cib(pugi::xml_document& doc, session& s);

pugi::xml_node find_resource_element(pugi::xml_node configuration, const std::string& id);
// The ID of the constraint that `crm_resource --ban` or `--move` would have created.
std::string constraint_id(const config::cluster& c, const console::directive_line& d);
// Adds or replaces an <nvpair>.
void set_pair(pugi::xml_node set, const std::string& name, const std::string& value);
// Gives IDs to the elements that need one, in the style of pcs.
void add_missing_ids(pugi::xml_node parent, const std::string& prefix = {});

} // namespace troupe::agent_commands
