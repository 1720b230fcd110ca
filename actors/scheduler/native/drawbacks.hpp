// What speaks against a node for a resource as long as another one will do: it counts before every score and forbids
// nothing (avoidance.cpp).
//
//   what it needs is down  It must be beside an instance of a clone and comes after it (config::follower), and that
//                          instance does not run: the address of a broker is where a broker runs. Whose own instance
//                          is down goes at once to where one is up, and does not wait until that has been restarted:
//                          nobody knows how long it takes, and mostly it has to stop for it anyway. So the first good
//                          instance ends a cold start, not the slowest. It waits in place if something would have to
//                          come along that can go on; when its instance has failed to start there, that comes along.
//   its agent refuses      Its start there ended with one of the codes that say "not here": as long as another node may
//                          run it, it stays away; where all say so, it is tried again, more and more slowly, because
//                          what they do not like may be mended by now.
//   the node rests         It was lost three times within an hour. What has another place goes there; what is here by
//                          now stays, and an operator's move counts more.
#pragma once

#include "actors/scheduler/native/situation.hpp"

#include <vector>

namespace troupe::scheduler {

// How instances that are still to start, or just starting, are looked at. A plan shows what comes of it if all goes
// well: then they are all up soon, and nobody goes elsewhere for one that happens to be the first.
enum class outlook : std::uint8_t { as_it_is, all_goes_well };

struct down_there {                               // what a resource needs there, though it is up elsewhere
  std::size_t resource = 0, node = 0, needed = 0; // positions in the configuration
  bool promoted = false;                          // the needed instance must be promoted
};
std::vector<down_there> find_down(const cluster::state& s, const situation& now, outlook how);

} // namespace troupe::scheduler
