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

description describe(const restart& what, const restart::progress& p);
std::string explain(const restart& what, const cause& c);

} // namespace troupe::operations
