// What an agent with the action `position` is told, and what it prints. See docs/reference/replication.md. Pure.
#pragma once

#include "messages/replication/records.hpp"

#include <map>
#include <string_view>

namespace troupe::agents::ocf {

std::map<std::string, std::string> replication_environment(const replication::sync_set& set);

// Lines that cannot be read are skipped. If a line is repeated, the last one counts.
struct replication_output {
  std::vector<node_name> members{};     // sorted; empty: none are requested
  std::vector<replication::lag> lags{}; // sorted by node
  std::optional<std::uint64_t> position{};
  replication::copy_state copy{}; // without the node
};
replication_output read_replication_output(std::string_view output);

} // namespace troupe::agents::ocf
