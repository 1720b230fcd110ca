#include "actors/console/inquiry/stall_findings.hpp"

#include "messages/findings/kinds.hpp"

namespace troupe::console {

finding stall_finding(const consensus::stalled_node& stalled) {
  const bool disk = stalled.cause == consensus::stall_cause::disk;
  return describe({.kind = disk ? finding_kind::disk_stalled : finding_kind::network_stalled, .node = stalled.node});
}

} // namespace troupe::console
