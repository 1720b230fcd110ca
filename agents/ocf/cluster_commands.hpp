// The commands by which agents made for Pacemaker speak to the cluster, where this build or an installation leaves
// them.
//
// An agent that calls one and does not find it takes the answer for "nothing is known": RabbitMQ's forms a cluster of
// its own on each node, and throws away the data that it had. So without them what calls them is not started
// (actors/resource/calls.cpp). Whether an agent calls them, its file says: no metadata do. crm_resource is left out:
// those who call it (VirtualDomain, Xen) note the use of memory, and go on without.
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace troupe::agents::ocf {

inline constexpr std::size_t max_agent_file = std::size_t{1} << 20; // so much of it is read

// The folder that belongs to the program that runs; empty: there is none.
std::string commands_beside_us();
// Whether the commands are in this folder.
bool has_commands(const std::string& folder);
// The first of them that is named by the first of these files that exists, comments left out; empty: none is.
std::string command_called_by(const std::vector<std::string>& programs);

// What the agent in the first of these files that exists asks of its cluster and does not get here: it goes on without,
// and whoever configures it should know. Each once.
struct unmet_call {
  std::string_view call; // "crm_attribute -z"
  std::string_view why;  // a sentence
};
std::vector<unmet_call> unmet_calls_of(const std::vector<std::string>& programs, const std::string& sbin = "/usr/sbin");
// Whether it sets an attribute "#health...", which counts only where the cluster says what it is worth.
bool reports_health(const std::vector<std::string>& programs);

} // namespace troupe::agents::ocf
