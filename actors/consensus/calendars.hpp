// What the calendars of the members show, as their acks say. The leader compares them for people (actors/cluster/
// calendar_watch.hpp); nothing here or there hangs on a calendar.
//
// An ack that was long on its way, or lay unread while we stood still, makes a calendar look late. So of the newest few
// the one counts that makes it look earliest.
#pragma once

#include "messages/types/ids.hpp"
#include "messages/types/time.hpp"

#include <deque>
#include <map>
#include <vector>

namespace troupe::consensus {

struct calendar_shown {
  node_name node;
  stamp shows; // now
};

class calendars {
public:
  static constexpr std::size_t kept = 8;                         // of one member
  static constexpr duration forgotten = std::chrono::minutes{1}; // after the last one

  void heard(const node_name& who, stamp shows, instant now);
  std::vector<calendar_shown> at(instant now); // forgets who was not heard for long

private:
  struct member {
    std::deque<stamp::duration> ahead; // of our monotonic clock, as if that were a calendar
    instant last;
  };
  std::map<node_name, member> members_;
};

} // namespace troupe::consensus
