// Warnings about a node's network paths, its data disk, and a second cluster manager. Pure.
//
// The texts contain no measured values, because each change of a text is a command in the log.
#pragma once

#include "actors/env/disk_space.hpp"
#include "actors/env/pacemaker_presence.hpp"
#include "messages/console/console.hpp"
#include "transport/path_monitor.hpp"

#include <map>

namespace troupe::console {

using host_warnings = std::map<finding_kind, finding>;

// One warning for each kind of fault.
[[nodiscard]] host_warnings path_warnings(const node_name& self, const std::vector<transport::path_problem>& problems);

// The limit is a tenth of the filesystem, within these bounds.
inline constexpr std::uint64_t min_free_space_limit = std::uint64_t{16} << 20; // four journal segments
inline constexpr std::uint64_t max_free_space_limit = std::uint64_t{512} << 20;
inline constexpr std::uint64_t free_inode_limit = 64;

// A warning that is in `active` stays until a quarter more than the limit is free, so that it does not flap.
[[nodiscard]] host_warnings disk_warnings(const node_name& self, const env::disk_space& space,
                                          const host_warnings& active);

[[nodiscard]] host_warnings pacemaker_warnings(const node_name& self, const env::pacemaker_presence& found);

} // namespace troupe::console
