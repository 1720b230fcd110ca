// What would this request cost? The one safety check of all requests and dry runs. Pure.
//
// It compares two plans: that of the state without the request, and that of the state with it. Both have the claims of
// the open operations. A plan assumes that everything succeeds, so the comparison is repeated for each thing that is
// still uncertain: once with every fence device failing, and once with every pending start and health check failing.
// The diagnosis says what serves at the end of each plan, and why the rest does not.
//
// Operations refuse or wait (drain.hpp, restart.cpp, switchover_plan.cpp). Other requests warn (request_warnings.hpp).
#pragma once

#include "actors/diagnosis/effects.hpp"
#include "actors/operations/core.hpp"

namespace troupe::operations {

using diagnosis::census;

enum class loss_kind : std::uint8_t {
  no_node,     // constraints, directives, scores or dependencies leave no node for it
  failed,      // its start or promotion has failed on `nodes`, or its agent has rejected them
  blocked,     // it would wait for `nodes`, which are unresponsive or not yet fenced
  unconfirmed, // it would have no other node if a pending start or promotion failed
  stranded,    // it cannot be moved off the departing node
};

// A resource that is still wanted, and would have fewer instances or primaries.
struct loss {
  loss_kind kind{};
  resource_name resource{};
  bool primary = false;        // it keeps running, but loses a primary
  std::uint32_t remaining = 0; // instances or primaries
  bool pinned = false;         // no other node would take over from the departing one, even if all were healthy
  std::vector<node_name> nodes{};
  std::string detail{}; // of the last failure
  stamp failed_at{};
  bool is_untried = false;  // failed: the agent has rejected `nodes` without a start
  bool is_lag = false;      // no_node: the replica on `nodes` lags, as `detail` says
  bool delays_stop = false; // stranded: it is unmanaged, and the stop of a managed resource waits for it

  [[nodiscard]] bool is_outage() const { return remaining == 0; }
};

// A node that takes over a resource only because of the request.
struct successor {
  resource_name resource{};
  node_name node{};
};

struct cost_question {
  const cluster::state& before;
  const cluster::state& after; // with the request; a departing node is in standby
  const observations& seen;
  std::optional<node_name> departing{};     // it goes offline
  log_index asking{};                       // the operation
  std::vector<awaited_resource> promised{}; // they worked before an earlier step of the operation
};

struct cost {
  bool incomplete = false; // a plan is too long, so the losses are unknown
  std::vector<loss> losses{};
  std::vector<successor> lagging{}; // their promotion may lose data; only at level 12
  std::vector<successor> gated{};   // a plan skips the time until they may act, but the resource is down meanwhile
  cluster::vote_check votes{};      // without the departing node
  std::vector<node_name> fenced{};  // only because of the request

  // If everything succeeds.
  supervisor::plan plan{};
  census without{}, with{};
};

cost cost_of(const cost_question& asked);

// The causes for cost::lagging and cost::gated.
cause lag_cause(const cluster::state& s, const successor& lagging);
cause gate_cause(const successor& gated);
cause lag_cause(const loss& of_primary); // for loss::is_lag

bool has_failures(const cluster::state& s, const resource_name& resource);

// Stalled or silent nodes. Their instances do not count.
std::set<node_name> unresponsive_nodes(const observations& seen);

} // namespace troupe::operations
