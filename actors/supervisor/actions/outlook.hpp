// How a resource fares if no live migration is given up: whether it gets on, and for which others it waits.
#pragma once

#include "actors/supervisor/actions/ready.hpp"

#include <optional>
#include <set>
#include <vector>

namespace troupe::supervisor {

struct outlook {
  struct awaited {
    resource_name resource;
    std::optional<command::cell> dependent_of{}; // it is one of the dependents that must stop before this one goes on
  };
  bool moves = false; // an act or a probe is under way, or due
  std::vector<awaited> awaits;
  bool may_give_up = false;          // it waits to migrate, and could be stopped at once
  std::set<command::cell> obstructs; // if so: the instances that it hangs on, and that need it gone
};

// `passage`: why it cannot migrate yet. `migrant`: the instance, if that is all that it waits for.
outlook outlook_of(situation& sees, const advice& due, const std::optional<wait>& passage,
                   const std::optional<command::cell>& migrant);

} // namespace troupe::supervisor
