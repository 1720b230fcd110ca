// Findings that only one node can observe. The node publishes each as an attribute, so that every node can show it.
// The attribute's name gives the kind and the subject. Its value is the text, which released daemons show unchanged;
// for a fence device it is only the cause. Pure.
#pragma once

#include "actors/cluster/device_reach.hpp"
#include "messages/console/console.hpp"

namespace troupe::console {

inline constexpr std::string_view trouble_attribute = "trouble/";
using cluster::fence_trouble_attribute;
// Followed by the name of the peer. A link between followers counts as down only if both report it, because one of
// them may have just started.
inline constexpr std::string_view leader_link_attribute = "trouble/link/leader/";
inline constexpr std::string_view fellow_link_attribute = "trouble/link/fellow/";

// The attribute under which a finding is published. Not for links.
[[nodiscard]] std::string attribute_name_of(const finding& f);

// Appends the findings of online nodes, and sets member_line::cut_from.
void add_published_findings(cluster_status& out, const cluster::state& s);

} // namespace troupe::console
