// The resource list of crm_mon and crm_resource.
#pragma once

#include "tools/agent_commands/views/resource_tree.hpp"
#include "tools/agent_commands/views/xml.hpp"

namespace troupe::agent_commands {

struct list_filter {
  bool inactive = true; // include stopped resources
  node_name node{};     // empty: all nodes
  bool with_nodes = true;
};

// "  * text\n", indented by `depth` levels.
std::string list_item(std::size_t depth, const std::string& text);
// "vip\t(ocf:heartbeat:IPaddr2):\t Started n1"
std::string primitive_text(const resource_view& r, bool with_node = true);
std::string resource_list_text(const config::cluster& c, const resource_tree& tree, const list_filter& filter,
                               std::size_t depth = 1);
void add_resource_xml(pugi::xml_node parent, const resource_view& r, const node_name& only_node = {});

} // namespace troupe::agent_commands
