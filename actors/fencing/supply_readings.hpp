// Tells a redundant power supply that is switched off from a wrong plug (docs/internals/safety-fencing.md). Pure.
//
// The devices of one fencing level are the supplies of a node. Each device is checked on its own schedule, so this
// keeps the last reading of each.
#pragma once

#include "actors/cluster/state.hpp"

#include <map>
#include <vector>

namespace troupe::fencing {

struct supply_verdict {
  bool suspect = false;                  // the plug is off, and wrong if the node still answers
  std::vector<device_name> read_again{}; // the verdict needs newer readings of these devices
  std::vector<device_name> seen_on{};    // to be recorded in the log
};

class supply_readings {
public:
  // A check has read the plug of an online node. The device is one that switches its power in `s`.
  supply_verdict add(const cluster::state& s, const config::fence_device& device, const node_name& target, bool off,
                     instant now);

private:
  struct reading {
    std::uint64_t identity = 0;
    log_index boot{};
    bool off = false;
    instant since{}, last{}; // the first and the latest of the consecutive readings with this result
  };

  void forget_outdated(const cluster::state& s, const node_name& target);

  std::map<node_name, std::map<device_name, reading>> readings_;
};

// `other` is another device that switches the target's power on the level of `device`.
bool is_other_supply(const config::fence_device& other, const config::fence_device& device, const node_name& target);

} // namespace troupe::fencing
