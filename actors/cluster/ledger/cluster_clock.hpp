// Cluster time: what the stamps of the log count, and with them every deadline of the cluster. It hangs
// on nobody's calendar. It began with the founder's; since then each leader goes on from the last stamp that it had
// applied when it began to lead, by its own monotonic clock.
//
// So it is late perhaps, never early: between two stamps of the log never passes more than did outside. What a stamp
// took to arrive is missing, and so is what nobody counted, while all daemons were away or a machine stood still with
// its clock. A stamp from the future (in imported data of level 5) stays, and time goes on from there.
//
// Who follows begins anew with each command that it applies: it may have counted what the cluster did not. Who leads
// does not: its own stamps come back to it late, and a busy log would slow its time down.
//
// Rejected: the leader's calendar. One that was two hours ahead for seconds kept every fenced node idle for two hours
// [K7], ended `--expires 1h` at once, and hid the losses before it from the brake [K8]. Rejected as well: the middle of
// all calendars. They jump, too, and who is alone has but one.
#pragma once

#include "messages/command/command.hpp"

namespace troupe::cluster {

class cluster_clock {
public:
  // The state's time is `newest`, as was found now: after a command, or with a snapshot. `leads`: and our own stamps
  // are those of the log.
  void saw(stamp newest, instant now, bool leads) {
    if (leads && newest <= at(now)) return;
    newest_ = newest;
    seen_ = now;
  }
  // Not before it was last told anything.
  [[nodiscard]] stamp at(instant now) const { return newest_ + std::chrono::floor<stamp::duration>(now - seen_); }
  // How long until it shows `due`, at most longest_wait; nothing, if it does.
  static constexpr stamp::duration longest_wait = std::chrono::hours{24};
  [[nodiscard]] duration until(stamp due, instant now) const;

private:
  stamp newest_{};
  instant seen_{};
};

// A date by a calendar that shows `calendar` now.
stamp from_date(stamp date, stamp calendar, stamp cluster_time);
// Puts cluster time in the place of the dates that a command says, by the calendar of who says it: from.at, else
// `ours`.
void dates_to_cluster_time(command::command& c, stamp ours, stamp cluster_time);

} // namespace troupe::cluster
