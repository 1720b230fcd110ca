// What people's clocks show: on the leader, compares the members' calendars with cluster time, and says when the record
// of them (calendars) should be another one. Pure; the ledger feeds it and proposes what it returns.
//
// People's time is the middle one of the voters' calendars: a minority that is wrong changes nothing. Of an even number
// it lies between two; as long as the recorded one does, too, it stays. A record is written for more than a second, and
// a calendar that is off is named until it is right within half of one: nothing is written again and again for what
// lies on a border.
#pragma once

#include "actors/cluster/state.hpp"
#include "actors/consensus/calendars.hpp"

#include <span>

namespace troupe::cluster {

inline constexpr std::chrono::milliseconds calendar_noted{1000};

// What this node's calendar shows does not fit the record: time has passed that nobody counted, or it was set.
bool contradicts_record(const state& s, stamp cluster_time, const consensus::calendar_shown& own);
bool has_most_voters(const state& s, std::span<const consensus::calendar_shown> shown);

// `shown` and `cluster_time` are of the same moment. Nothing without the calendars of more than half of the voters.
std::optional<command::calendars> other_calendars(const state& s, stamp cluster_time,
                                                  std::span<const consensus::calendar_shown> shown);

} // namespace troupe::cluster
