// `troupe node remove`: drains a node, stops its daemon, and removes it from the configuration.
#pragma once

#include "messages/operations/common.hpp"

namespace troupe::operations {

enum class removal_step : std::uint8_t { check, drain, transfer_vote, shut_down, release_vote };

struct removal_progress {
  removal_step step{};
  drain_progress drain{};
  bool operator==(const removal_progress&) const = default;
};

struct remove_node {
  using progress = removal_progress;
  static constexpr std::string_view kind = "remove-node";
  static constexpr std::optional<config::right> needed_right{};
  static constexpr bool has_findings = true;

  node_name node{};
  bool operator==(const remove_node&) const = default;
};

description describe(const remove_node& what, const removal_progress& p);
std::string explain(const remove_node& what, const cause& c);

} // namespace troupe::operations
