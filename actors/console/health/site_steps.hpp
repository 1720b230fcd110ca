// Decides the next step when an operator confirms that a whole site is off. Pure.
//
// Without quorum only the missing voters can be confirmed. The other nodes follow when the new leader has lost them.
#pragma once

#include "messages/console/console.hpp"

namespace troupe::console {

struct site_step {
  std::optional<failed> refusal{};
  std::optional<fence> confirm{};     // one node; unset: none can be confirmed now
  std::vector<node_name> remaining{}; // not yet fenced; empty and no refusal: done
};

// `asked.target` is the site, and `asked.site` is set.
[[nodiscard]] site_step next_site_step(const node_status& s, const fence& asked);

[[nodiscard]] answer answer_without_confirmation(const node_status& s, const site_step& step); // see fence::site

[[nodiscard]] std::vector<confirmed_node> nodes_of_site(const cluster_status& c, const std::string& site);

} // namespace troupe::console
