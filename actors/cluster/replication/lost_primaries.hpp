// The announcement that a primary is no longer one (feature::demotion_notices).
//
// Agents prepare their replicas for a promotion in the notification after a demotion: they apply what they have
// received, and record their position. A primary that ends without a demotion is therefore announced as demoted too.
// Nothing is promoted until that notification has succeeded on each running replica, or the replica is gone. The same
// holds if it fails after a real demotion.
//
// The lost primary keeps its promotion score until then, because some agents elect as soon as no node has a score.
// Placement ignores that score.
#pragma once

#include "actors/cluster/state.hpp"

namespace troupe::cluster {

inline constexpr std::chrono::seconds first_announcement_pause{1};
inline constexpr std::chrono::seconds longest_announcement_pause{10};

// Null if no announcement holds up the promotions of this resource.
const untold* pending_announcement(const state& s, const resource_name& resource);

// The node's reboot-lifetime score belongs to a boot that has ended, and remains only for the agents.
bool is_kept_score(const state& s, const resource_name& resource, const node_name& node);

namespace rules {

// Before the holder is freed.
void note_lost_primary(transaction& t, const holder_key& key);
// The attribute is a promotion score that outlasts the loss of its node.
bool must_keep_score(const state& s, const attribute_key& key);

bool is_announcement(const state& s, const command::notice_begun& c);
// Neither an announcement nor about an instance that can be demoted: the announcement has ended meanwhile.
bool is_outdated_demotion(const state& s, const command::notice_begun& c);
void begin_announcement(transaction& t, const command::notice_begun& c, notices round);
void note_notification(transaction& t, const notices& round, const node_name& node, const command::notified& result);
void note_announced(transaction& t, const resource_name& resource, const notices& round); // the round has ended
void end_announcement(transaction& t, const resource_name& resource);

// After each command: ends the announcements that have succeeded, or are no longer needed.
void follow_announcements(transaction& t);

} // namespace rules
} // namespace troupe::cluster
