// One errand on all disks at once, each in a process of its own: one that hangs does not keep the others from agreeing.
#pragma once

#include "tools/fence_sbd/errand.hpp"

#include <chrono>
#include <string>
#include <vector>

namespace troupe::fence_sbd {

struct poll_of_disks {
  verdict is = verdict::unknown; // what a majority says
  std::string text;              // what those that have not said yes have to say
  std::vector<std::string> yes;  // and those that have
};

// Ends as soon as the outcome is known. With `patience` the other disks have so long after that; who stays silent is
// named.
poll_of_disks ask_all(const errand& what, const std::vector<std::string>& disks, std::chrono::seconds patience = {});

// Pure. False: it hangs on those that have not answered yet.
bool decided(const std::vector<answer>& answers, std::size_t disks, poll_of_disks& out);

} // namespace troupe::fence_sbd
