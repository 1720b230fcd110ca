#include "tools/troupe/takeover/fallback.hpp"

#include "tools/troupe/takeover/pacemaker_control.hpp"
#include "tools/troupe/takeover/state_transfer.hpp"
#include "tools/troupe/takeover/troupe_control.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

namespace troupe::cli::takeover {

namespace fallback_detail {

constexpr std::chrono::seconds outage_patience{20}; // the step may have failed for a short outage of ssh or the network

std::set<std::string> unreachable_nodes(const session& s) {
  std::set<std::string> out;
  holds_within(outage_patience, [&] {
    out.clear();
    for (const auto& node : s.state.nodes)
      if (!run_script(node.machine(), "true")) out.insert(node.name);
    return out.empty();
  });
  return out;
}

// Half of the voters gain quorum only by fencing the others. They would have done so by now, but for the maintenance
// that the handback has turned on.
void regain_quorum(const session& s) {
  if (!s.state.keep_maintenance && !holds_within(outage_patience, [&] { return has_troupe_quorum(s); }))
    for (const auto& node : s.unreachable) request_fencing(s, node);
  try {
    s.wait_until("Troupe has quorum", [&] { return has_troupe_quorum(s); });
  } catch (const step_failure&) {
    if (s.unreachable.empty()) throw;
    throw step_failure(fmt::format("Troupe has no quorum without {}. If that node stays off, run `troupe fence NODE "
                                   "--confirmed-off --reason TEXT` and `troupe maintenance off` to recover the "
                                   "resources now",
                                   fmt::join(s.unreachable, ", ")));
  }
}

void return_to_pacemaker(session& s) {
  // Pacemaker was never stopped, and Troupe has no resources. So this needs no other node.
  if (s.state.reached == takeover_stage::pausing) {
    if (!s.state.keep_maintenance) resume_pacemaker(s);
    s.state.reached = takeover_stage::preparing;
    s.save();
  }
  if (const auto missing = unreachable_nodes(s); !missing.empty())
    throw step_failure(fmt::format("{} cannot be reached, so Troupe cannot be stopped there, and resources may still "
                                   "run there",
                                   fmt::join(missing, ", ")));
  s.given.undo = true;
  finish_handback(s);
}

// Until Troupe has released the resources, every CIB has maintenance mode and Pacemaker is disabled. So Pacemaker
// cannot act on a node that is unreachable, and Troupe treats that node like any other lost node.
void return_to_troupe(session& s) {
  if (s.state.handback >= handback_stage::releasing)
    throw step_failure("Troupe has already begun to release the resources, and no longer knows where they run");
  s.given.undo = false;
  s.unreachable = unreachable_nodes(s);
  if (const auto node = node_with_active_pacemaker(s); !node.empty())
    throw step_failure("Pacemaker's maintenance was ended on " + node + ", so two managers would be active");
  stop_pacemaker(s);
  regain_quorum(s);
  copy_to_troupe(s);
  if (!s.state.keep_maintenance) resume_troupe(s);
  s.state.handback = handback_stage::none;
  s.save();
  await_end_of_warnings(s);
}

} // namespace fallback_detail

void return_control(session& s) {
  using namespace fallback_detail;
  // The old manager recovers what has failed meanwhile, as it would have done without the attempt.
  s.given.allow_actions = false;
  s.allows_recovery = true;
  s.given.undo ? return_to_troupe(s) : return_to_pacemaker(s);
}

} // namespace troupe::cli::takeover
