// Bugs that the simulator injects to test its judges.
#pragma once

namespace troupe::address {

struct planted_bugs {
  bool lapses_early = false;
  bool needs_no_grants = false;
  bool keeps_freed_addresses = false;
  bool gates_in_maintenance = false;
  bool skips_announcements = false;
  bool leaves_removed = false;
  bool never_lapses = false;
  bool never_confirms_expiry = false;
  bool needs_all_grants = false;
  bool never_stands_in = false;
  bool stands_in_unasked = false; // without waiting for unanswered ARP requests
  bool never_yields = false;
};

} // namespace troupe::address
