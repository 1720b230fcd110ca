// What should run and where it may, by the rules of the manual. The scheduler is not asked.
#pragma once

#include "tools/sim/judges/user/situation.hpp"

namespace troupe::sim {

// What clients use: a resource, or the primary of a promotable resource.
struct service {
  std::string resource;
  bool promoted = false;
  auto operator<=>(const service&) const = default;
  [[nodiscard]] std::string name() const { return promoted ? "the primary of " + resource : resource; }
};

[[nodiscard]] std::vector<service> services_of(const config::cluster& c);

// That of the resource, or else of its group.
[[nodiscard]] const cluster::directive* directive_for(const situation& w, command::directive_kind kind,
                                                      const std::string& resource, const node_name& node = {});
// By its own target role and tickets.
[[nodiscard]] bool is_requested(const situation& w, const service& s);
// The same for everything that it needs.
[[nodiscard]] bool is_wanted(const situation& w, const service& s);
// Unmanaged or in maintenance. An empty node means: wherever it runs.
[[nodiscard]] bool is_left_alone(const situation& w, const std::string& resource, const node_name& node = {});
// The node is online, but gets no actions: it is being fenced, was fenced just now, or lacks its storage.
[[nodiscard]] bool is_gated(const situation& w, const node_name& node);
// `#health` keeps the resource off the node.
[[nodiscard]] bool is_unfit(const situation& w, const config::resource& r, const node_name& node);

// The nodes that could have an instance, if no other resource were in the way or missing.
[[nodiscard]] nodes allowed_nodes(const situation& w, const service& s);
// Those that have what it needs now.
[[nodiscard]] nodes hosts_for(const situation& w, const service& s);
// The instances that clients can use.
[[nodiscard]] nodes serving_nodes(const situation& w, const service& s);
[[nodiscard]] std::size_t serving_count(const situation& w, const service& s);
// It is down, or has fewer instances than it could have.
[[nodiscard]] bool is_short(const situation& w, const service& s);
// Everything that it needs, also indirectly, is serving.
[[nodiscard]] bool has_its_needs(const situation& w, const service& s);
// A managed instance that was started or reloaded with other parameters than the configured ones; empty: none.
[[nodiscard]] node_name outdated_on(const situation& w, const config::resource& r);

// From a failure until the monitors must have reported it. Unset: they never will.
[[nodiscard]] std::optional<duration> time_to_notice(const config::resource& r);

} // namespace troupe::sim
