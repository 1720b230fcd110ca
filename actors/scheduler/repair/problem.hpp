// What the repair knows about one set of connected resources.
#pragma once

#include "actors/scheduler/repair/rules.hpp"

namespace troupe::scheduler::repair {

// Whether an instance that has failed on a node may be tried at the cost of other resources.
enum class retry : std::uint8_t {
  not_yet,
  if_unplaced, // it has no other node, and this is one of its first tries or its pause is over
  if_down,     // it failed in an earlier outage, and now serves nowhere
  always,      // it failed in an earlier outage, and its pause is over
};

// One resource on one node.
struct option {
  role_set allowed = absent;
  role_set proposed = absent; // by the engine
  role_set present = absent;  // its assignment
  role_set failed = 0;        // the roles that it has failed to reach
  role_set held = absent;     // the repair does not take this role of the proposal away
  retry again = retry::not_yet;
  bool has_expired_ban = false; // `failure-timeout` has ended the effect of `failure-threshold`, but not the failure
  std::uint16_t drawbacks = 0;
  std::int32_t score = 0;
  std::int32_t promotion_score = 0; // its agent's
  std::int32_t promotion_rank = 0;  // the same with the locations

  [[nodiscard]] role_set usable() const { return without(allowed, failed); }
  // As in the engine, the node's score counts for a promotion too.
  [[nodiscard]] std::int64_t merit_as(role_set role) const {
    return role == promoted ? std::int64_t{2} * score + promotion_rank : score;
  }
  [[nodiscard]] bool can_stay() const { return present != absent && (usable() & active) != 0; }
};

struct demand {
  std::int32_t priority = 0;
  bool optional = false;     // it gives way at equal priority
  bool avoided = false;      // another resource must keep apart from it
  bool is_held_back = false; // its stop would wait for an unmanaged resource
  std::int32_t stickiness = 0;
  role_set blocked = 0; // the roles that it cannot take until a node is fenced, or another instance can stop
  std::size_t max = 1, max_promoted = 0;
  std::int64_t restarts_by_stop = 0, restarts_by_demotion = 0; // of other resources, through orders

  [[nodiscard]] std::size_t most(role_set roles) const { return roles == promoted ? max_promoted : max; }
  [[nodiscard]] auto rank() const { return std::pair{priority, !optional}; } // the greater one wins
};

struct problem {
  rule_set rules;
  std::vector<demand> resources;
  matrix<option> options;
  rule_set preferences{};              // the colocations with a finite positive score
  bool has_finite_colocations = false; // of either sign

  template <class Field>
  [[nodiscard]] grid grid_of(Field field) const {
    grid out(options.resources(), options.nodes());
    out.for_each_position([&](position at) { out[at] = std::invoke(field, options[at]); });
    return out;
  }
};

// The least numbers of instances that a placement must have, by resource.
struct quota {
  std::size_t instances = 0, primaries = 0;

  std::size_t& of(role_set roles) { return roles == promoted ? primaries : instances; }
  [[nodiscard]] std::size_t of(role_set roles) const { return roles == promoted ? primaries : instances; }
  [[nodiscard]] bool exceeds(const quota& other) const {
    return instances > other.instances || primaries > other.primaries;
  }
  bool operator==(const quota&) const = default;
};
using quotas = std::vector<quota>;

inline quotas counts_in(const grid& placement) {
  quotas out;
  for (std::size_t r = 0; r < placement.resources(); ++r)
    out.push_back({count_of(placement, r, active), count_of(placement, r, promoted)});
  return out;
}

inline bool any_exceeds(const quotas& these, const quotas& those) {
  return !std::ranges::equal(these, those, [](const quota& a, const quota& b) { return !a.exceeds(b); });
}

} // namespace troupe::scheduler::repair
