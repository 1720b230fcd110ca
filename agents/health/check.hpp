// The health check of a resource: which program performs it, and what its result means. Pure.
//
// Every kind of check is a program (curl, bash's /dev/tcp, or the user's command), so that the runner's timeout can end
// a name lookup or TLS. Checks that need neither also have a URL, for direct_checks.hpp.
#pragma once

#include "agents/processes.hpp"
#include "messages/config/config.hpp"

namespace troupe::agents::health {

inline constexpr std::string_view tcp_scheme = "tcp://"; // in command::url

struct local_node {
  std::string name, address; // replace {node} and {address}
};

// Only a `command` check gets `agent_environment`, which may contain secrets.
command program_for(const config::health_check& check, const local_node& node,
                    const std::map<std::string, std::string>& agent_environment);

// The test of a track that is not an interface.
[[nodiscard]] config::health_check check_of(const config::track& track);
command program_for(const config::track& track, const local_node& node,
                    const std::map<std::string, std::string>& environment);

struct check_failure {
  bool timed_out = false;
  bool can_retry = true; // false: the program is missing or cannot be killed
  std::string cause;
  std::string output{};
};
// nullopt: the check has passed.
std::optional<check_failure> failure_in(const config::health_check& check, const outcome& how);

} // namespace troupe::agents::health
