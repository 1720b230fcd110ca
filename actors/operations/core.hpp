// The leader's decisions about operations: one pure core for each kind, in the file KIND.cpp of this directory.
//
// decide() is called off the event loop for each open operation: after every change of the state, and once a second.
// It returns the next step, or what the operation waits for. The step is committed only if the record is unchanged, and
// operations take turns, so each sees the steps of the others. A decision without a change costs no log entry.
//
// preview() answers a dry run, in whichever daemon is asked. Its state already has the effects of the request. The
// steps of a dry run come from decide() (playthrough.hpp).
#pragma once

#include "actors/cluster/operations/votes.hpp"
#include "actors/supervisor/actions/plan.hpp"
#include "messages/console/checks.hpp"

#include <map>

namespace troupe::operations {

inline constexpr std::size_t max_checks = 256; // of one decision

// A check of one resource on one node: those of `troupe drill`, or that of stability.
struct check_request {
  node_name node{};
  resource_name resource{};
  console::check_task task = console::check_task::resource;
  auto operator<=>(const check_request&) const = default;
};

struct check_answer {
  bool answered = true; // false: the node did not respond
  std::vector<console::check_line> lines{};
};

struct observations {
  node_name self{};
  stamp now{}; // cluster time
  cluster::node_faults faults{};
  std::map<check_request, check_answer> checks{}; // those that were asked for and are complete
  bool assumes_stability = false;                 // in a dry run, every instance stays up (stability.hpp)
  bool only_target = false; // a preview of a switchover judges the target node, and not the consequences
};

struct context {
  const cluster::state& state;
  const record& operation;
  const observations& seen;
};

struct decision {
  change next{};
  std::optional<command::config_set> configuration{}; // applied in the same entry, in the owner's name
  // If some of these are missing from observations::checks, they are run, and the core is called again. Until they are
  // complete, only next.waits_for of this decision is used.
  std::vector<check_request> checks{};
};

struct forecast {
  std::optional<cause> refusal{};
  std::vector<cause> warnings{};
  std::optional<progress> step{}; // the first one, for display
  std::vector<check_request> checks{};
};

decision decide(const context& c, const leave& what, const leave::progress& p);
decision decide(const context& c, const remove_node& what, const remove_node::progress& p);
decision decide(const context& c, const rolling_update& what, const rolling_update::progress& p);
decision decide(const context& c, const restart& what, const restart::progress& p);
decision decide(const context& c, const switchover& what, const switchover::progress& p);
decision decide(const context& c, const revoke_ticket& what, const revoke_ticket::progress& p);

forecast preview(const context& c, const leave& what, const leave::progress& p);
forecast preview(const context& c, const remove_node& what, const remove_node::progress& p);
forecast preview(const context& c, const rolling_update& what, const rolling_update::progress& p);
forecast preview(const context& c, const restart& what, const restart::progress& p);
forecast preview(const context& c, const switchover& what, const switchover::progress& p);
forecast preview(const context& c, const revoke_ticket& what, const revoke_ticket::progress& p);

// --- For cores (core.cpp) ---

decision waiting(cause why);
decision ending_with(final_result r);

// The result if an operator has cancelled the operation or its deadline has passed. Nothing else ends it for that: each
// core asks where it can stop.
std::optional<final_result> interruption(const context& c);

// How long the operation has been waiting for this kind of cause.
duration waited_for(const context& c, std::string_view kind);

// The state after these effects of the operation, and what the cluster would do from a state.
cluster::state supposing(const context& c, const std::vector<effect>& effects);
supervisor::plan plan_of(const context& c, cluster::state s);

} // namespace troupe::operations
