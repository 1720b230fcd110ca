// A fence test is an operator's request to fence an online node (level 13). The node is drained first, unless the
// request is forced. The leader ends the test after one round of all routes (supervisor/node_loss/fence_test_plan.cpp).
//
// A request of an agent, the lock manager or a ticket is no test, because something relies on the fencing.
#pragma once

#include "actors/cluster/state.hpp"

namespace troupe::cluster {

// After this time, a test waits only for the actions that are still running on its node.
inline constexpr std::chrono::minutes fence_test_drain{2};

// The value of directive::test_from for a new request: 0 if it is forced, and unset if it is no test.
std::optional<stamp> test_from_of(const state& s, const command::directive& request);

bool is_fence_test(const state& s, const node_name& node);
bool is_drained_for_test(const state& s, const node_name& node);

// Only a test has closed the node's gate [K7]. Such a gate keeps new resources away, and delays no action: an `off`
// harms a restarted resource no more than one that kept running.
bool has_test_gate(const state& s, const node_name& node);

} // namespace troupe::cluster
