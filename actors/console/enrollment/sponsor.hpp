// The actor that answers join requests. It works on one at a time and queues none: applicants repeat their requests.
#pragma once

#include "actors/env/caf.hpp"
#include "actors/env/env.hpp"
#include "actors/watching/observed.hpp"

namespace troupe::console {

struct sponsor_state {
  watching::directory_ptr directory;
  node_name self;
  caf::actor root;
  caf::actor links;
  bool busy = false;
  std::string last_error; // why the last change was not committed
};
using sponsor_actor = caf::stateful_actor<sponsor_state, watching::observed<caf::event_based_actor>>;

caf::behavior join_sponsor(sponsor_actor* self, const watching::directory_ptr& directory, node_name name,
                           caf::actor root);

} // namespace troupe::console
