// Bugs that the simulator can plant in the check of a configuration change. All false in trouped.
#pragma once

namespace troupe::console::checks {

struct change_plants {
  bool accepts_everything = false;
  bool ignores_sharing = false;        // the keys `shared` and `shared-plugs`
  bool overwrites = false;             // the changes that have overtaken it
  bool ignores_newer_requests = false; // in a restore
};

} // namespace troupe::console::checks
