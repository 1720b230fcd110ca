// Tells whether an operator's request has changed the state. Only the client learns this; no record depends on it.
#pragma once

#include "actors/cluster/rules/apply.hpp"

namespace troupe::cluster {

struct request_effect {
  applied done{};
  bool unchanged = false; // the request was accepted, and the state had all of it already
};

// Calls apply() for the next index. `unchanged` is only set for commands of users.
request_effect apply_request(state& s, const command::command& c);

} // namespace troupe::cluster
