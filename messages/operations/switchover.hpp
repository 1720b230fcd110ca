// `troupe switchover`: moves a resource or its primary after checking the target.
#pragma once

#include "messages/operations/common.hpp"

namespace troupe::operations {

struct switchover_progress {
  node_name from{}, to{};
  bool operator==(const switchover_progress&) const = default;
};

struct switchover {
  using progress = switchover_progress;
  static constexpr std::string_view kind = "switchover";
  static constexpr std::optional<config::right> needed_right = config::right::move;
  static constexpr bool has_findings = true;

  std::string subject{}; // a resource or group
  node_name from{}, to{};
  bool operator==(const switchover&) const = default;
};

description describe(const switchover& what, const switchover_progress& p);
std::string explain(const switchover& what, const cause& c);

} // namespace troupe::operations
