// Why an instance has stopped serving, and since when.
#pragma once

#include "actors/cluster/state.hpp"

namespace troupe::cluster::outage_rules {

// Longer is taken for a wrong clock.
inline constexpr outages::span longest_age = std::chrono::days{365};

// Lengths count back from the command.
struct onset {
  outages::cause why{};
  outages::span age{}; // of the last sign that it served
  outages::uncertainty doubt{};
  bool is_own_fault = true;                                   // false: the cluster stops a healthy instance
  std::optional<outages::span> certain_for = outages::span{}; // of the first sign that it did not; unset: it may go on
  std::optional<outages::span> back_for{};                    // it serves again
};

[[nodiscard]] inline outages::span tolerate_of(const state& s) {
  return std::chrono::ceil<outages::span>(s.config().value.tolerate);
}
// A silent node is lost after this time at most, and a node without quorum stops its resources.
[[nodiscard]] inline outages::span time_to_stop(const state& s) {
  return 3 * tolerate_of(s);
}

// Cuts between words, so that no part of a password escapes the masks.
[[nodiscard]] inline std::string short_error(const std::string& note) {
  if (note.size() <= outages::max_error) return note;
  const auto end = note.find_last_of(" \n", outages::max_error);
  return note.substr(0, end == std::string::npos ? 0 : end) + " ...";
}

[[nodiscard]] inline bool names_node(const outages::record& o, const node_name& node) {
  return o.why.node == node || std::ranges::contains(o.other_nodes, node);
}

} // namespace troupe::cluster::outage_rules
