// For tests that build the rows of a status by hand.
#pragma once

#include "actors/console/findings/assessment.hpp"
#include "actors/diagnosis/blocker.hpp"

namespace troupe::console::test {

inline void blame(service_line& line, diagnosis::blocker_kind kind, const node_name& node = {}) {
  line.cause = diagnosis::cause_of({kind, line.resource, node, line.resource.text, {}, line.resource.text + " waits"});
}

// With the health report that a daemon would add.
inline node_status judged(node_status s) {
  if (s.health) return s;
  s.health = assess_health(s);
  s.health->problems = limited_problems(std::move(s.health->problems));
  return s;
}

} // namespace troupe::console::test
