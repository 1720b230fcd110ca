// The configurations that the cluster keeps, as its operators see them. Pure.
#pragma once

#include "actors/cluster/state.hpp"
#include "messages/console/console.hpp"
#include "messages/types/result.hpp"

namespace troupe::console {

// Version 0 comes with the forming of the cluster, which is no command; the first one follows it within moments. Unset:
// this history does not reach back so far.
std::optional<stamp> formed_at(const std::vector<event>& history);
version_line active_version(const cluster::state& s); // without its note and changes
version_list list_versions(const cluster::state& s, std::optional<stamp> formed = {});
// One that is in force no more; an error says which there are.
result<config_answer> find_version(const cluster::state& s, log_index version);

} // namespace troupe::console
