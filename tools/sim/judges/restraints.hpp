// What the configuration and the operators' directives forbid for one resource.
#pragma once

#include "tools/sim/judges/log_observer.hpp"

#include <set>

namespace troupe::sim {

// Unmanaged, or in maintenance on this node.
[[nodiscard]] bool is_hands_off(const cluster::state& s, const std::string& resource, const node_name& node = {});
// The same on any node that holds it or is assigned it, or `on-fail` forbids its stop.
[[nodiscard]] bool is_pinned(const cluster::state& s, const std::string& resource);
// The subjects of all maintenance directives, and the unmanaged resources.
[[nodiscard]] std::set<std::string> hands_off_subjects(const cluster::state& s);
// A directive names the resource or its group.
[[nodiscard]] bool is_steered(const cluster::state& s, const std::string& resource);
// What `#health` adds to the resource's score on the node.
[[nodiscard]] score health_score(const cluster::state& s, const std::string& resource, const node_name& node);
// The node gets actions, and no directive, node option or health attribute keeps the resource away.
[[nodiscard]] bool may_host(const cluster::state& s, const std::string& resource, const node_name& node);
// Null if the resource is not configured.
[[nodiscard]] const config::resource* configured_resource(const config::cluster& c, const std::string& resource);
[[nodiscard]] bool ignores_failures(const config::resource& r); // a monitor has on-fail = "ignore"

} // namespace troupe::sim
