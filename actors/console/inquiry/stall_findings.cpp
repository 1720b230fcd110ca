#include "actors/console/inquiry/stall_findings.hpp"

#include "messages/findings/kinds.hpp"

namespace troupe::console {

finding stall_finding(const consensus::stalled_node& stalled) {
  if (stalled.cause == consensus::stall_cause::replay)
    return describe({.kind = finding_kind::node_replaying, .node = stalled.node});
  const bool disk = stalled.cause == consensus::stall_cause::disk;
  return describe({.kind = disk ? finding_kind::disk_stalled : finding_kind::network_stalled, .node = stalled.node});
}

} // namespace troupe::console
