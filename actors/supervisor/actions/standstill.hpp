// When a live migration is given up. What cannot arrive on its next node yet runs on, as long as anything happens that
// it waits for, by however many others. Only where all of that stands still is it stopped: of several that wait for
// each other the first by name, and nobody who merely waits behind them.
//
// Rejected: to foresee whether what it needs will come. Where that erred, the order in which two agents ended decided
// whether a guest was shut down.
#pragma once

#include "actors/supervisor/actions/outlook.hpp"

#include <functional>
#include <map>
#include <vector>

namespace troupe::supervisor {

// Of one state: what it has been told is remembered.
class standstill {
public:
  using look = std::function<outlook(const resource_name&)>;
  [[nodiscard]] bool gives_up(const resource_name& migrant, const look& at);

private:
  struct hope { // of one that may give up, as far as the next ones that may
    bool moves = false;
    std::vector<resource_name> migrants;
  };
  const outlook& outlook_of(const resource_name& r, const look& at);
  const hope& hope_of(const resource_name& migrant, const look& at);

  std::map<resource_name, outlook> outlooks_;
  std::map<resource_name, hope> hopes_;
};

} // namespace troupe::supervisor
