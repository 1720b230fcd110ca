// Derives findings from the lists of a status. The findings are not yet described or grouped. Pure.
#pragma once

#include "messages/console/console.hpp"
#include "messages/findings/kinds.hpp"

#include <algorithm>

namespace troupe::cli {

using finding_list = std::vector<console::finding>;

void add_local_findings(const console::node_status& s, finding_list& out); // also without a cluster
void add_node_findings(const console::node_status& s, finding_list& out);
void add_site_findings(const console::node_status& s, finding_list& out);
void add_fencing_findings(const console::cluster_status& c, finding_list& out);
void add_resource_findings(const console::cluster_status& c, finding_list& out);

[[nodiscard]] finding_list policy_findings(config::fencing_policy policy);

// Every crash or restart of a peer causes a few such rejections.
[[nodiscard]] bool is_routine(const console::refused_line& r);

[[nodiscard]] inline bool is_stall(console::finding_kind kind) {
  return kind == console::finding_kind::disk_stalled || kind == console::finding_kind::network_stalled;
}

[[nodiscard]] inline const console::directive_line*
find_directive(const console::cluster_status& c, command::directive_kind kind, const std::string& subject) {
  const auto found =
      std::ranges::find_if(c.directives, [&](const auto& d) { return d.kind == kind && d.subject == subject; });
  return found == c.directives.end() ? nullptr : &*found;
}

[[nodiscard]] inline bool has_presence(const console::cluster_status& c, const node_name& node, console::presence p) {
  return std::ranges::any_of(c.members, [&](const auto& m) { return m.node == node && m.here == p; });
}

} // namespace troupe::cli
