// Why a resource does not serve as wanted. A new reason takes an enumerator here, a rule in causes.cpp, and a row in
// blocker.cpp.
#pragma once

#include "messages/console/forecast.hpp"
#include "messages/console/resource_cause.hpp"

namespace troupe::diagnosis {

// If several apply, the first one is the cause.
enum class blocker_kind : std::uint8_t {
  not_served, // an address of a pair that is apart
  no_quorum,
  stop_failed,
  node_unclean,
  node_not_ready, // it is restarting, stalled or being fenced, or owes a probe
  maintenance,
  unmanaged,
  no_ticket,
  stopped,
  start_failed,
  cannot_run, // the agent has rejected the node without a start
  promote_failed,
  failed,
  dependency,
  unfit_node, // for an address
  lagging,
  late_fencing,
  node_offline,
  standby,
  ban,
  no_score,
  no_node,
  not_placed,
  waiting,
  in_progress,
  not_running, // for no known reason
};

struct blocker {
  blocker_kind kind{};
  resource_name resource{};
  node_name node{};
  std::string subject{}; // of the request, or the name of the ticket
  resource_name other{}; // that it waits for
  std::string detail{};  // the sentence of a wait
  bool is_held = false;  // an operation, a ticket or a shutdown holds the request, so no command cancels it
};

// Under which subject `status` lists the resource.
enum class blocker_scope : std::uint8_t { quorum, node, failure, request, resource };

struct blocker_row {
  blocker_kind kind;
  std::string_view name; // in JSON
  blocker_scope scope;
  console::obstacle_kind obstacle; // in a forecast
  std::string_view what;
  std::string_view next_command{};
};

[[nodiscard]] const blocker_row& row_of(blocker_kind kind);
[[nodiscard]] const blocker_row& row_of(const console::resource_cause& cause); // that this program has made
[[nodiscard]] console::resource_cause cause_of(const blocker& b);

} // namespace troupe::diagnosis
