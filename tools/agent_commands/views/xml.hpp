// XML and values in Pacemaker's notation.
#pragma once

#include "messages/types/ids.hpp"
#include "messages/types/score.hpp"
#include "messages/types/time.hpp"

#include <pugixml.hpp>

#include <string>
#include <vector>

namespace troupe::agent_commands {

inline constexpr const char* pacemaker_version = "2.1.5";
inline constexpr const char* dc_version = "2.1.5-troupe";
inline constexpr const char* feature_set = "3.16.1";
inline constexpr const char* stack_name = "corosync"; // SAP's agents list the nodes only for a stack that they know

// Attributes keep their order, because agents search the XML with grep.
using xml_attributes = std::vector<std::pair<const char*, std::string>>;
void set_attributes(pugi::xml_node element, const xml_attributes& attributes);
pugi::xml_node add_element(pugi::xml_node parent, const char* name, const xml_attributes& attributes = {});
pugi::xml_node ensure_child(pugi::xml_node parent, const char* name);
// Indented. Characters that XML forbids are replaced, in the element too.
std::string xml_text(pugi::xml_node element);

// The envelope of --output-as=xml.
pugi::xml_node begin_result(pugi::xml_document& doc, const std::string& request);
std::string end_result(pugi::xml_node root, int code = 0, const std::string& problem = {});

inline std::string bool_text(bool value) {
  return value ? "true" : "false";
}
std::string score_text(score value);
std::string node_id(const node_name& node);
std::string epoch_text(stamp at);
std::string date_text(stamp at);     // "Wed Dec 30 07:31:46 2026", in local time
std::string iso_date_text(stamp at); // "2026-12-30 07:31:46Z"

} // namespace troupe::agent_commands
