// From Pacemaker to Troupe.
//
// At most one manager acts, whatever is interrupted or rebooted: Troupe gets no resources until Pacemaker's maintenance
// mode is on every disk, and Troupe's own maintenance ends only after Pacemaker is stopped and disabled everywhere.
// The checks and the empty cluster come first, so that a fault shows while Pacemaker still manages.
#include "conf/file.hpp"
#include "conf/host_names.hpp"
#include "conf/system_hosts.hpp"
#include "tools/pacemaker/import/corosync.hpp"
#include "tools/troupe/agent_check.hpp"
#include "tools/troupe/takeover/conversion.hpp"
#include "tools/troupe/takeover/guard.hpp"
#include "tools/troupe/takeover/nodes.hpp"
#include "tools/troupe/takeover/pacemaker_control.hpp"
#include "tools/troupe/takeover/preflight.hpp"
#include "tools/troupe/takeover/state_transfer.hpp"
#include "tools/troupe/takeover/troupe_control.hpp"
#include "tools/troupe/takeover/units.hpp"

#include <fmt/format.h>

#include <filesystem>

namespace troupe::cli::takeover {

namespace take_over_detail {

constexpr std::chrono::seconds brief_transition{10};

conversion convert_cib(const session& s, const std::string& cib) {
  const auto resolve = [](const std::string& name) -> result<std::string> {
    if (name.find(':') != std::string::npos) return name; // IPv6
    return conf::parse_node_address(name, conf::resolve_host).transform([](const auto& a) { return a.host; });
  };
  const auto corosync = must(conf::read_file("/etc/corosync/corosync.conf", pacemaker::import_cib::max_corosync_bytes));
  return convert({cib, corosync.text, current_date(), resolve, no_proof_of, !s.given.file.empty()});
}

void describe(session& s, const conversion& converted, const std::string& cib) {
  const auto& c = converted.cluster;
  s.say(fmt::format("Cluster {}. Nodes: {}. Resources: {}. Fence devices: {}. Attributes to copy: {}.", c.name,
                    c.nodes.size(), c.resources.size(), c.devices.size(),
                    runtime_state_of(cib, current_date()).attributes.size()));
  for (const bool differs : {true, false})
    for (const bool of_defaults : {false, true})
      for (const auto& note : converted.notes)
        if (note.differs == differs && note.of_defaults == of_defaults)
          s.add_difference({differs, note.feature, note.text});
  if (std::error_code ignored; !std::filesystem::exists("/usr/lib/troupe/pacemaker", ignored))
    s.add_difference({false, "commands",
                      "if monitoring or hooks call crm_mon or crm_attribute, install "
                      "troupe-pacemaker-commands on all nodes first"});
  if (s.state.keep_maintenance)
    s.add_difference({false, "maintenance", "Pacemaker is in maintenance, so Troupe will stay in maintenance"});
}

config::cluster checked_configuration(const session& s, const conversion& converted) {
  if (!s.given.output.empty())
    must(conf::make_private_file(s.given.output,
                                 "# `troupe takeover --config` replaces the node keys.\n" + converted.toml));
  const auto file =
      s.given.file.empty() ? read_text_to_run(s.given, "cluster.toml", converted.toml) : read_to_run(s.given);
  if (file.cluster) return *file.cluster;
  throw step_failure(s.given.file.empty() ? "the converted configuration has errors. Save it with --dry-run --output "
                                            "FILE, fix them, and pass the file with --config"
                                          : s.given.file + " cannot be used");
}

void check_idle(session& s) {
  if (!holds_within(brief_transition, is_pacemaker_idle))
    s.blockers.push_back({"actions-pending", {}, "Pacemaker is running actions. Wait with `crm_resource --wait`"});
  else if (!s.given.allow_actions)
    for (const auto& action : pacemaker_plan())
      s.blockers.push_back({"actions-pending", action.resource,
                            "Pacemaker has yet to " + action_text(action) + ". Let it finish, or add --allow-actions"});
}

// Up to takeover_stage::paused. Returns false for a dry run.
bool prepare(session& s) {
  const auto cib = run_script({}, "cibadmin --query");
  if (!cib)
    throw step_failure("cannot read Pacemaker's CIB: " + cib.error().text +
                       ". Run this command on a node where Pacemaker is running");
  if (s.state.reached == takeover_stage::preparing) s.state.keep_maintenance = is_in_maintenance(*cib, current_date());
  const auto converted = convert_cib(s, *cib);
  describe(s, converted, *cib);
  auto target = checked_configuration(s, converted);
  s.blockers = status_blockers(pacemaker_status(), target);
  if (s.blockers.empty()) check_idle(s);
  std::ranges::copy(converted.blockers, std::back_inserter(s.blockers));
  if (const auto id = resource_exempt_from_maintenance(); !id.empty())
    s.blockers.push_back(
        {"resource-managed", id,
         id + " would stay managed in maintenance. Delete its meta attributes is-managed and maintenance"});
  inspect_nodes(s, target);
  check_nodes(s, pacemaker_units);
  s.refuse_if_blocked();
  if (s.given.file.empty()) use_configured_ports(s, target);
  check_takeover(s, target, *cib);
  s.refuse_if_blocked();
  if (!s.confirm(
          "The takeover starts Troupe, puts Pacemaker into maintenance, and stops and disables it on all nodes.\n"
          "Troupe then probes the resources, and takes control if it would start, stop or move nothing.\n"
          "The resources keep running, but there is no failover until the takeover is complete."))
    return false;

  claim_nodes(s);
  s.save();
  set_up_nodes(s, target);
  form_cluster(s, target);
  pause_troupe(s);
  s.state.configuration = conf::toml_text(conf::sections_of(target));
  for (auto& node : s.state.nodes) node.boot = boot_of(node);
  s.state.reached = takeover_stage::pausing;
  s.save();
  pause_pacemaker(s);
  s.state.cib = live_cib();
  if (convert_cib(s, s.state.cib).toml != converted.toml)
    throw step_failure("Pacemaker's configuration was changed during the takeover");
  s.state.reached = takeover_stage::paused;
  s.save();
  return true;
}

// Returns false for a dry run.
bool resume(session& s) {
  if (!s.given.output.empty()) must(conf::make_private_file(s.given.output, s.state.configuration));
  if (!s.given.file.empty())
    s.say("The configuration is already recorded, so --config is ignored. Change it with `troupe edit`.");
  check_nodes(s, pacemaker_units);
  s.refuse_if_blocked();
  if (const auto node = node_with_active_pacemaker(s); !node.empty())
    s.blockers.push_back(
        {"pacemaker-active", node,
         "Pacemaker manages resources again on " + node + ". Run `troupe takeover --undo`, then start over"});
  s.refuse_if_blocked();
  if (!s.confirm(s.state.handback == handback_stage::none
                     ? "A takeover is unfinished. It continues: Pacemaker is stopped, and Troupe takes control."
                     : "A handback is unfinished. It is cancelled: Pacemaker is stopped, and Troupe takes control."))
    return false;
  s.state.handback = handback_stage::none;
  s.state.reached = std::min(s.state.reached, takeover_stage::loaded);
  s.save();
  await_troupe_nodes(s);
  pause_troupe(s);
  return true;
}

} // namespace take_over_detail

void take_over(session& s) {
  using namespace take_over_detail;
  if (s.state.handback >= handback_stage::releasing) throw step_failure("the handback can no longer be cancelled");
  if (s.state.reached == takeover_stage::complete && s.state.handback == handback_stage::none) {
    if (!check_pacemaker_inactive())
      throw step_failure(
          fmt::format("Pacemaker is active again after a complete takeover. Run `troupe takeover --undo`. "
                      "If Troupe was removed by hand, delete {} on all nodes instead",
                      state_directory));
    if (!s.given.dry_run) save_progress(s.state); // an interruption may have left the daemon's warning
    return s.say("The takeover is already complete. Run `troupe takeover --undo` to return to Pacemaker.");
  }
  if (!(s.state.reached < takeover_stage::paused ? prepare(s) : resume(s))) return;

  stop_pacemaker(s);
  copy_to_troupe(s);
  if (s.state.reached == takeover_stage::paused) {
    load_configuration(s);
    copy_resource_requests(s);
    s.state.reached = takeover_stage::loaded;
    s.save();
  }
  for (const auto& node : s.pacemaker_nodes()) change(node.machine(), transfer_drop_ins_script(true), s.timeout);
  if (const auto node = node_with_active_pacemaker(s); !node.empty())
    throw step_failure("Pacemaker was started again on " + node);
  s.require_empty_plan("Troupe", troupe_plan(s));
  if (!s.state.keep_maintenance) resume_troupe(s);
  s.state.reached = takeover_stage::complete;
  s.save();
  await_end_of_warnings(s);
  s.say(s.state.keep_maintenance
            ? "The takeover is complete. The cluster is still in maintenance: run `troupe maintenance off` to end it."
            : "The takeover is complete. Check the cluster with `troupe status` and `troupe drill`.");
}

} // namespace troupe::cli::takeover
