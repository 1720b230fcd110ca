// Somebody exchanges the daemons below the services, in one world of six: the whole cluster goes into maintenance, then
// each daemon is told to leave and is started again some time later, one after the other, and the maintenance ends.
// What runs is not to notice.
#pragma once

#include "messages/command/command.hpp"
#include "tools/sim/kernel.hpp"

#include <functional>

namespace troupe::sim {

class upgrades {
public:
  struct means {
    std::function<void(command::body)> say;               // at some console
    std::function<void(machine_index, duration)> restart; // its daemon leaves, and is away for so long
  };
  upgrades(kernel& k, means by, instant calm_from); // all of it lies before `calm_from`

private:
  void next(machine_index m);
  void maintain(bool lifted);

  kernel& kernel_;
  means by_;
  random_source random_;
  instant ends_;
};

} // namespace troupe::sim
