// For tests that build the rows of a status by hand.
#pragma once

#include "actors/diagnosis/blocker.hpp"
#include "messages/console/status.hpp"

namespace troupe::diagnosis::test {

inline void blame(console::service_line& line, blocker_kind kind, const node_name& node = {}) {
  line.cause = cause_of({kind, line.resource, node, line.resource.text, {}, line.resource.text + " waits"});
}

} // namespace troupe::diagnosis::test
