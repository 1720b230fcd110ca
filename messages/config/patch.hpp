// A configuration as the difference from another one. The log stores a change in this form, so the size of an entry
// depends on the change and not on the cluster. conf/cluster/difference.hpp describes a change for people.
//
// A patch names only what stays the same. Everything else is stored in full, so a new key needs no code here.
#pragma once

#include "messages/config/config.hpp"
#include "messages/types/result.hpp"

namespace troupe::config {

// The lists that grow with a cluster. The values are stored in the log.
enum class patched_list : std::uint8_t { nodes, resources, groups, locations, colocations, orders, devices, tickets };

// Consecutive items that the new configuration takes from the base.
struct kept_run {
  patched_list list{};
  std::uint32_t at = 0;   // position in the new list
  std::uint32_t from = 0; // position in the list of the base
  std::uint32_t count = 0;
  bool operator==(const kept_run&) const = default;
};

inline constexpr std::size_t max_kept_runs = max_nodes + max_resources + max_groups + 4 * max_constraints + max_devices;

struct patch {
  cluster rest{};               // the new configuration without the kept items
  std::vector<kept_run> kept{}; // the runs of each list are ordered by `at`
  bool operator==(const patch&) const = default;
};

// apply_patch(base, make_patch(base, next)) equals `next`.
patch make_patch(const cluster& base, cluster next);
// Fails if the patch does not fit the base, or if the decoder would refuse the size or the order of a resulting list.
result<cluster> apply_patch(const cluster& base, const patch& change);
// The number of items that a list takes from the base.
std::size_t kept_items(const patch& change, patched_list list);

} // namespace troupe::config
