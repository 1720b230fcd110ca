// What agents read of the cluster's status, in the words of Pacemaker's commands. Pure.
#pragma once

#include "messages/console/console.hpp"
#include "messages/types/result.hpp"

#include <string>
#include <vector>

namespace troupe::agent_commands {

const console::member_line* find_member(const console::cluster_status& c, const node_name& node);
bool is_unclean(const console::member_line& m);
bool is_promoted(const console::holder_line& h);
// Nobody can confirm that the instance runs.
bool is_unconfirmed(const console::cluster_status& c, const console::holder_line& h);
// The operation that is in progress, or else the one that leads to the instance's role.
std::string_view last_operation(const console::holder_line& h);
// Without quorum the state is out of date. Once an election would have ended, this marks unreachable nodes as unclean,
// and instances that may have stopped as unknown.
void doubt_without_quorum(console::node_status& s);

// A web page with this text, which reloads itself.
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

} // namespace troupe::agent_commands
