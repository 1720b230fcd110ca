// The answer to ask_why.
#pragma once

#include "messages/console/node_facts.hpp"
#include "messages/console/status.hpp"
#include "messages/events/text.hpp"

#include <string>
#include <vector>

namespace troupe::console {

struct score_line { // what speaks for or against a node
  std::string rule{};
  std::int32_t value = 0;
  bool operator==(const score_line&) const = default;
};
struct node_score {
  node_name node{};
  std::string use{}; // "joined", "standby", "lost" ...
  bool out = false;  // it may not run there
  std::int32_t total = 0;
  std::uint32_t failed_starts = 0;
  bool chosen = false;
  std::vector<score_line> parts{};
  bool operator==(const node_score&) const = default;
};
inline constexpr std::size_t max_score_parts = 64; // of one node
inline constexpr std::size_t max_chain = 64;       // events of one answer
struct explanation {
  std::string subject{};
  std::vector<std::string> now{};       // how it stands, a sentence each
  std::vector<event> chain{};           // newest first; the last ones are the first causes
  std::vector<log_index> forgotten{};   // causes that this node's history does not have any more
  bool longer = false;                  // the chain was cut at max_chain
  std::vector<std::string> placement{}; // a resource: why here and not there; the first line tells the rule
  std::vector<node_score> nodes{};      // the same for programs
  std::vector<wait_line> waits{};
  std::vector<std::string> others{};     // what else waits: a sentence each
  std::optional<stamp> unled{};          // no leader is heard: so old is the state that this rests on
  std::vector<output_line> outputs{};    // of the last failure on each node, newest first; not for read-only users
  std::optional<resource_cause> cause{}; // of the resource, or of the first member of the group that has one
  bool operator==(const explanation&) const = default;
};

} // namespace troupe::console
