// From Troupe back to Pacemaker, from any stage of a takeover.
//
// At most one manager acts: Pacemaker starts in maintenance, and stays there until Troupe has released the resources
// and is stopped everywhere. Troupe releases them before any daemon stops, because a daemon that loses quorum may stop
// resources even in maintenance.
#include "conf/cluster/difference.hpp"
#include "messages/config/virtual_ip.hpp"
#include "tools/troupe/takeover/nodes.hpp"
#include "tools/troupe/takeover/pacemaker_control.hpp"
#include "tools/troupe/takeover/preflight.hpp"
#include "tools/troupe/takeover/state_transfer.hpp"
#include "tools/troupe/takeover/troupe_control.hpp"
#include "tools/troupe/takeover/units.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

namespace troupe::cli::takeover {

namespace hand_back_detail {

// Pacemaker resumes with its own CIB, which lacks these changes.
void check_changes(session& s) {
  using what = conf::change::what;
  const auto active = troupe_configuration(s);
  // Pacemaker has no such agent, and would not remove the firewall rule of the address.
  for (const auto& r : active.resources)
    if (config::is_address(r))
      s.blockers.push_back(
          {"builtin-address", r.name.text,
           fmt::format("Pacemaker cannot manage address {0}. Run `troupe address remove {0}` first", r.name.text)});
  const auto changes = conf::difference(recorded_configuration(s), active);
  if (!changes.empty()) s.say("These changes since the takeover are not copied to Pacemaker:");
  for (const auto& c : changes) {
    s.add_difference({true, c.subject,
                      c.kind == what::changed ? fmt::format("{}", fmt::join(c.details, "; "))
                                              : std::string(c.kind == what::added ? "added" : "removed")});
    if (c.section == "node" && c.kind != what::changed)
      s.blockers.push_back({"nodes-changed", c.name,
                            "Node " + c.name + " was added or removed after the takeover. Revert that change first"});
  }
  if (!changes.empty() && !s.given.discard_changes)
    s.blockers.push_back({"configuration-changed",
                          {},
                          "The configuration was changed after the takeover. Revert it with `troupe rollback`, or add "
                          "--discard-changes"});
}

// Pacemaker is restarted even if it runs, because its status may be out of date. It probes before it can be given
// transient attributes, and some agents need theirs. So it probes twice. Turning the first probes off was rejected: if
// the handback were interrupted and finished by hand, Pacemaker would start running resources a second time.
void restart_pacemaker(session& s) {
  stop_pacemaker(s);
  copy_to_troupe(s);
  copy_to_stored_cibs(s);
  start_pacemaker(s);
  copy_transient_attributes(s);
  repeat_probes(s);
  copy_to_live_cib(s);
  s.step("Checking Pacemaker's plan");
  avoid_rebalancing(s);
  s.require_empty_plan("Pacemaker", pacemaker_plan());
}

void advance(session& s, handback_stage stage) {
  s.state.handback = stage;
  s.save();
}

void leave_troupe(session& s) {
  await_troupe_nodes(s);
  if (s.state.handback == handback_stage::none && s.state.reached == takeover_stage::complete)
    s.state.keep_maintenance = is_troupe_in_maintenance(s);
  if (s.state.handback < handback_stage::releasing) {
    advance(s, handback_stage::started);
    pause_troupe(s);
    // If the operator has put Pacemaker in control by hand, its state is newer than Troupe's.
    if (node_with_active_pacemaker(s).empty()) restart_pacemaker(s);
    advance(s, handback_stage::releasing);
  }
  // A node deletes its drop-ins for the units that it releases.
  for (const auto& node : s.pacemaker_nodes()) change(node.machine(), transfer_drop_ins_script(false), s.timeout);
  release_resources(s);
}

} // namespace hand_back_detail

void hand_back(session& s) {
  using namespace hand_back_detail;
  if (!s.recorded) throw step_failure("there is no takeover to undo on this node");
  const bool was_stopped = s.state.reached >= takeover_stage::paused;
  check_nodes(s, fmt::format("trouped troupe-metrics troupe-web {}", was_stopped ? pacemaker_units : ""));
  s.refuse_if_blocked();
  check_pacemaker_installed(s);
  if (s.state.reached >= takeover_stage::loaded && s.state.handback < handback_stage::releasing) check_changes(s);
  s.refuse_if_blocked();
  if (s.state.reached == takeover_stage::complete && s.state.handback == handback_stage::none) check_handback(s);
  s.refuse_if_blocked();
  if (!s.confirm(was_stopped
                     ? "The handback puts Troupe into maintenance, starts Pacemaker, and copies the attributes to it.\n"
                       "If Pacemaker would start, stop or move nothing, it takes control and Troupe is stopped.\n"
                       "The resources keep running, but there is no failover until the handback is complete."
                     : "Pacemaker is still running. The handback stops Troupe, and leaves Pacemaker in control."))
    return;
  finish_handback(s);
}

void finish_handback(session& s) {
  using namespace hand_back_detail;
  const bool was_stopped = s.state.reached >= takeover_stage::paused;
  if (s.state.handback < handback_stage::released) {
    if (was_stopped) leave_troupe(s);
    // The plan was accepted a moment ago, and there is no way back to Troupe.
    s.allows_recovery = s.allows_recovery || was_stopped;
    advance(s, handback_stage::released);
    request_shutdown(s);
  }
  tear_down_nodes(s);
  if (was_stopped) enable_pacemaker(s);
  if (s.state.reached >= takeover_stage::pausing && !s.state.keep_maintenance) {
    s.wait_until("Pacemaker is idle on all nodes", is_pacemaker_idle);
    s.require_empty_plan("Pacemaker", pacemaker_plan());
    resume_pacemaker(s);
  }
  s.state.reached = takeover_stage::preparing;
  s.save();
  unclaim_nodes(s);
  archive_progress();
  s.recorded = false;
  s.say(s.state.keep_maintenance ? "The handback is complete. The cluster is still in maintenance: run `crm_attribute "
                                   "--name maintenance-mode --delete` to end it."
                                 : "The handback is complete. Check the cluster with `crm_mon -1r`.");
}

} // namespace troupe::cli::takeover
