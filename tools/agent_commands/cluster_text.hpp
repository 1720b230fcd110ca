// What agents read of the cluster's status, in the words of Pacemaker's commands. Pure.
#pragma once

#include "messages/console/console.hpp"
#include "messages/types/result.hpp"

#include <string>
#include <vector>

namespace troupe::agent_commands {

// crm_mon --output-as=xml: nodes and resources, a resource a line, because agents look for them with grep.
std::string monitor_xml(const console::node_status& s);
// crm_mon -1
std::string monitor_text(const console::node_status& s);
// The same as a page that is loaded anew by itself.
std::string page_of(const std::string& text, duration every);

// Masakari evacuates a host as soon as it reads "offline". A node with `always-fence` is therefore reported as online
// until it is fenced.
bool is_reported_online(const console::node_status& s, const console::member_line& m);
// crmadmin -S: the state that Pacemaker's controller would have. Unset: the node is not a member.
std::optional<std::string> controller_state(const console::node_status& s, const node_name& node);

std::vector<std::string> partition_of(const console::node_status& s); // crm_node -p: members, by name
bool has_quorum(const console::node_status& s);                       // crm_node -q
struct numbered {                                                     // crm_node -l
  std::uint32_t number = 0;
  std::string name;
  bool member = false;
};
// By name. An error: two nodes have the same number, and one of them would get the other one's reservations.
result<std::vector<numbered>> numbers_of(const console::node_status& s);

// crm_resource --locate: a line a node. Agents look for "Master", the older word, others for "Promoted": both are said.
// `quiet`: the nodes' names alone. Nothing: there is no such resource or group.
std::optional<std::vector<std::string>> where_is(const console::node_status& s, const std::string& resource,
                                                 bool quiet = false);
// crm_resource --list-operations, on a node ("": all): a line an instance; what is under way ends in "pending".
std::vector<std::string> operations_of(const console::node_status& s, const std::string& resource,
                                       const std::string& node);
// crm_resource --wait: somebody leads, nothing is under way, and nothing is to be done that could be done.
bool is_settled(const console::node_status& s);

} // namespace troupe::agent_commands
