// The node attribute that reports a resolved fork. `status` shows it, and alerts send it as a node event.
#pragma once

#include "actors/cluster/state.hpp"

namespace troupe::cluster {

inline constexpr std::string_view fork_attribute = "trouble/fork";

// Both sides of a fork report it. Only the first report is sent as an alert.
inline bool is_new_fork_report(const state& s, const command::body& what) {
  const auto* update = std::get_if<command::attributes>(&what);
  if (update == nullptr || update->items.size() != 1 || !s.has(feature::fork_reports)) return false;
  const auto& item = update->items.front();
  if (item.name != fork_attribute || !item.value) return false;
  const auto* before = s.find(attribute_key{item.node, item.lasts, item.name});
  return before == nullptr || before->value.value != *item.value;
}

} // namespace troupe::cluster
