// What a sponsor does with an authentic join request (transport/enrollment/protocol.hpp). Pure.
#pragma once

#include "actors/cluster/state.hpp"
#include "transport/enrollment/gate.hpp"

namespace troupe::console {

using join_reply = transport::enrollment::reply;
using join_request = transport::enrollment::authentic_request;

// The reply, or the change that adds the node. The caller must validate the new configuration. `now` is cluster time.
std::variant<join_reply, command::config_set> decide_admission(const cluster::state& s, stamp now,
                                                               const node_name& sponsor, const join_request& request);

// The positive reply. Its seeds are the sponsor, the voters and other unrestricted nodes, in that order.
join_reply admission_reply(const cluster::state& s, const node_name& sponsor, const node_name& applicant);

} // namespace troupe::console
