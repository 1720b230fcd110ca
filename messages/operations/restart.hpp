// `troupe restart`: stops and starts the instances of a resource or group, one node at a time.
#pragma once

#include "messages/command/procedures.hpp"
#include "messages/operations/common.hpp"

namespace troupe::operations {

struct restart {
  using progress = command::restart_progress;
  static constexpr std::string_view kind = "restart";
  static constexpr std::optional<config::right> needed_right = config::right::start;
  static constexpr bool has_findings = true;

  std::string subject{};     // a resource or group
  node_name node{};          // empty: all
  bool allow_outage = false; // a primary may stop although no replica can be promoted
  bool operator==(const restart&) const = default;
};

namespace restart_causes {
inline constexpr const char* not_running = "not-running";
inline constexpr const char* in_progress = "restart-in-progress";
inline constexpr const char* unmanaged = "unmanaged";
inline constexpr const char* too_many_instances = "too-many-instances";
inline constexpr const char* instance_failing = "instance-failing";           // resource, node
inline constexpr const char* would_not_start = "would-not-start";             // resource; nodes: those in its way
inline constexpr const char* no_promotable_replica = "no-promotable-replica"; // resource; node: of its primary
inline constexpr const char* resource_failed = "resource-failed"; // resource, node, detail; count: not restarted
} // namespace restart_causes

description describe(const restart& what, const restart::progress& p);
std::string explain(const restart& what, const cause& c);

} // namespace troupe::operations
