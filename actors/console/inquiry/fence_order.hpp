// What `troupe fence` puts into the log: an order, which stands until the boot that it names is dead, or an operator's
// proof. Pure.
//
// The kernel judges it again. What it would refuse is said here in words that help, because an operator who fences by
// hand is in trouble already.
#pragma once

#include "actors/cluster/state.hpp"
#include "messages/console/console.hpp"
#include "messages/types/result.hpp"

namespace troupe::console {

struct fence_order {
  command::body what;
  std::vector<log_index> causes;
};

result<fence_order> order_fence(const cluster::state& s, const fence& asked);
refusal_cause fence_refusal_cause(const cluster::state& s, const fence& asked); // if order_fence() fails

// What an operator has ordered and is not done yet, among what `status` says is waited for: and why.
void add_ordered_fencings(cluster_status& out, const cluster::state& s, std::size_t rows = max_rows);

} // namespace troupe::console
