// How much each unit wants to be on each node, before any other resource is looked at; and why.
//
//   score_sheet s{facts};
//   s.give(unit, node, 50, "location", origin) ...      whatever speaks for or against, in any order that people are to
//   read s.stick(); s.exhaust(unit, node) ... place(facts, s)
#pragma once

#include "actors/scheduler/engine/facts.hpp"

#include <cstdint>
#include <limits>
#include <vector>

namespace troupe::scheduler {

inline constexpr std::int32_t not_a_candidate = std::numeric_limits<std::int32_t>::min();

using score_row = std::vector<std::int32_t>; // by node

inline std::int32_t add_scores(std::int32_t a, std::int32_t b) {
  return (score{a} + score{b}).value();
}

struct score_reason {
  unit_id what;
  node_id where;
  std::int32_t value = 0;
  const char* rule = "";
  constraint_id origin;
};

// How much each node is avoided, by node; empty: none is. Between nodes where a unit may run this comes before the
// score.
using avoidance_row = std::vector<std::uint16_t>;
inline constexpr std::uint8_t most_starts = 0x1f; // the level of failed starts; above it are the drawbacks
std::vector<avoidance_row> find_avoided(const facts& f);

// A whole and all that is in it: apply(unit, does it count?). Of a group that is together what is said counts for the
// first member only: the others follow it. Of a clone it does for each instance, of a bundle for its containers.
template <class Apply>
void for_each_of(const facts& f, unit_id whole, Apply apply, bool counts = true) {
  apply(whole, counts);
  auto& unit = f.units[whole];
  if (unit.kind == resource_kind::bundle) {
    for (auto& r : f.replicas)
      for (auto part : {r.container, r.ip})
        if (r.bundle == whole && part.valid()) for_each_of(f, part, apply, counts);
    return;
  }
  bool first_only = unit.kind == resource_kind::group && f.resources[unit.what].members_together;
  for (auto member : unit.children)
    for_each_of(f, member, apply, counts && (!first_only || member == unit.children.front()));
}

struct score_sheet {
  struct promoted_there { // acts on promotion
    unit_id what;
    node_id where;
    std::int32_t weight = 0;
  };

  score_sheet() = default;
  explicit score_sheet(const facts& f, bool everywhere = true); // false: only nodes that get a score are candidates

  // To a whole, with all that is in it.
  void give(const facts& f, unit_id whole, node_id where, std::int32_t value, const char* rule,
            constraint_id origin = {});
  void add(unit_id u, node_id n, std::int32_t value, const char* rule, constraint_id origin = {});
  void stick(const facts& f);                         // to where it is
  void exhaust(const facts& f, unit_id u, node_id n); // it has failed there as often as it may

  std::vector<score_row> scores;      // by unit
  std::vector<avoidance_row> avoided; // by unit
  std::vector<promoted_there> promoted;
  std::vector<std::pair<unit_id, node_id>> exhausted;
  std::vector<score_reason> reasons;
};

} // namespace troupe::scheduler
