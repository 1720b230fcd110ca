// `troupe leave`: drains a node and stops its daemon.
#pragma once

#include "messages/operations/common.hpp"

namespace troupe::operations {

enum class leave_step : std::uint8_t { check, drain, shut_down };

struct leave_progress {
  leave_step step{};
  session_id session{}; // the request ends with it
  drain_progress drain{};
  bool operator==(const leave_progress&) const = default;
};

struct leave {
  using progress = leave_progress;
  static constexpr std::string_view kind = "leave";
  static constexpr std::optional<config::right> needed_right{};
  static constexpr bool has_findings = true;

  node_name node{};
  bool operator==(const leave&) const = default;
};

description describe(const leave& what, const leave_progress& p);
std::string explain(const leave& what, const cause& c);

} // namespace troupe::operations
