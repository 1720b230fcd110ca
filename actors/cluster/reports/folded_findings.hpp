// One incident, few alerts. The loss of a node, or of quorum, causes findings that only repeat what the alerts about
// the node, its fencing and the outage say. While the incident lasts they are kept here instead of being sent. One that
// ends meanwhile is never sent, and one that outlasts the incident is sent then.
#pragma once

#include "actors/cluster/state.hpp"

namespace troupe::cluster {

// From the return of the last node. The check of a fence device that works again can take so long.
inline constexpr std::chrono::minutes incident_aftermath{2};
// Of an incident whose node stays away, once its resources have been recovered.
inline constexpr std::chrono::minutes longest_incident{10};

// Removes the changes that are not to be sent. Before the effect of the command.
void fold_findings(transaction& t, command::findings_changed& news);
// After the effect of an accepted command.
void follow_incident(transaction& t, const command::command& c);

[[nodiscard]] std::span<const std::string_view> folded_finding_kinds();

} // namespace troupe::cluster
