// Why a resource is where it is: per node what speaks for and against it, and the rule that decided. Data first: the
// console, `why` and the audit trail use it; text is made from it here and nowhere else.
#pragma once

#include "actors/scheduler/native/place_cluster.hpp"

#include <optional>
#include <string>

namespace troupe::scheduler {

// What settled the place. In the order in which the rules are asked.
enum class decided_by : std::uint8_t {
  unmanaged,     // nothing is to be done to it
  told_to_stop,  // its target role, or an operator's
  repair,        // the engine's proposal broke a mandatory rule, or left a resource down
  no_node,       // there is none where it may run
  only_node,     // there is one
  drawback,      // elsewhere it cannot run now: what it needs there is down, or its agent has said so
  failed_starts, // fewer starts failed here than elsewhere
  score,         // the highest
  staying,       // as good as elsewhere, and it is here
  fewest,        // as good as elsewhere; fewer resources had been placed here, then the name
  most_capacity, // equal scores, with placement = "balanced"
  first_fit,     // equal scores, with placement = "packed"
  instances,     // a clone: one a node, as many as it may have
};

// Why a node was out.
enum class ruled_out : std::uint8_t { no, by_use, by_score };

struct score_part {
  std::string rule; // "location of db on n1", "stickiness", "colocation of web with db": what gave it
  std::int32_t value = 0;
};

struct node_reasons {
  node_name node{};
  node_use use = node_use::candidate;
  ruled_out out = ruled_out::no;
  std::int32_t total = 0;               // the final score
  std::vector<score_part> parts{};      // their sum is the total, where nothing is infinite
  std::uint32_t failed_starts = 0;      // of it and of what must be together with it: the level (avoidance.cpp)
  std::vector<std::string> drawbacks{}; // why it comes after all nodes that have none
  bool chosen = false;
  std::uint32_t failed_promotes = 0;
  bool promotable = false;
  std::optional<std::int32_t> promotion{}; // the score there, of a promotable one; unset: nobody has said any
  std::int64_t rank = 0; // with it: what it is promoted by, all that is to be there counted in; the same: who is stays
};

struct placement_reasons {
  resource_name resource{};
  std::vector<command::placement> places{};
  decided_by rule = decided_by::no_node;
  std::vector<node_reasons> nodes{}; // by name
  std::vector<resource_name> gained{}; // by the repair
};

// nullopt: no such resource.
std::optional<placement_reasons> explain(const placement_result& r, const resource_name& resource);
// Only placement_reasons::rule, for some items of the result. One call of explain() reads all units.
std::vector<decided_by> deciding_rules(const placement_result& r, const std::vector<command::assignment>& items);

std::string_view name_of(decided_by d);
std::string_view name_of(node_use u); // the released values of `use` in JSON
std::string_view state_text(node_use u); // for people
std::string rule_text(const std::string& rule); // the same of score_part::rule
// "on n2 (score): ...", then a line a node.
std::vector<std::string> lines_of(const placement_reasons& why);

} // namespace troupe::scheduler
