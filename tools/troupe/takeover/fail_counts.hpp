// Fail counts keep a resource off a node where it has failed. Neither manager keeps them across a stop of all nodes,
// so a takeover or a handback would move the resource back there. Pure.
//
// Only a real failure raises a fail count in Troupe, so Pacemaker's counts become bans.
#pragma once

#include "messages/console/console.hpp"
#include "tools/troupe/takeover/cib_state.hpp"

namespace troupe::cli::takeover {

struct failure_ban {
  std::string resource, node;
  bool promoted = false;    // only the promotion is banned
  std::int64_t expires = 0; // Unix time, from failure-timeout; 0: never
  bool operator==(const failure_ban&) const = default;
};

command::directive directive_for(const failure_ban& ban);

// The fail-count-* and last-failure-* attributes in the output of `cibadmin -Q`.
attribute_list fail_count_attributes(const std::string& cib);
// The same attributes for Troupe's failures.
attribute_list fail_count_attributes(const std::vector<console::failure_line>& failures);

// Whether this is one of the attributes for which the ban stands.
bool is_attribute_of(const command::attribute_item& item, const failure_ban& ban);

// The bans that have the effect of Pacemaker's fail counts.
std::vector<failure_ban> failure_bans(const attribute_list& fail_counts, const config::cluster& target, stamp now);

} // namespace troupe::cli::takeover
