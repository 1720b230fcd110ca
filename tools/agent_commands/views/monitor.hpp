// The report of crm_mon. Each section writes its text and its XML from the same data.
#pragma once

#include "tools/agent_commands/views/resource_list.hpp"

#include <set>

namespace troupe::agent_commands {

struct monitor_options {
  std::set<std::string> sections{}; // Pacemaker's names, as for --include
  bool inactive = false, by_node = false;
  std::string node{}, resource{}, ban_prefix{}; // filters
};

// Returns the text, and appends the XML to `xml` unless that is null.
std::string monitor_report(session& s, const monitor_options& how, pugi::xml_node xml);
// crm_mon --simple-status. A warning also sets the session's exit status.
std::string simple_status(session& s);

struct monitor_context {
  session& s;
  const monitor_options& how;
  pugi::xml_node xml;
  resource_tree all{}, selected{};
  std::vector<console::member_line> nodes{}; // after the filter
  node_name only_node{};

  [[nodiscard]] bool shows(const std::string& section) const { return how.sections.contains(section); }
};
// Empty if there are no items. Sections start with a blank line.
std::string section_text(const std::string& title, const std::string& items);
// The sections that follow the resources.
std::string detail_sections(const monitor_context& m);

} // namespace troupe::agent_commands
