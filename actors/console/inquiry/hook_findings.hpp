// The finding `hook-failed`, which the node both publishes and adds to its own status.
#pragma once

#include "actors/address/hook_failure.hpp"
#include "messages/findings/kinds.hpp"

namespace troupe::console {

inline std::vector<finding> hook_findings(const node_name& self, const std::vector<address::hook_failure>& failures) {
  std::vector<finding> out;
  for (const auto& f : failures)
    add(out,
        {.kind = finding_kind::hook_failed, .node = self, .resource = f.resource, .name = f.program, .cause = f.cause});
  return out;
}

} // namespace troupe::console
