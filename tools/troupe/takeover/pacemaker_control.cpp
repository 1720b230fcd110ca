#include "tools/troupe/takeover/pacemaker_control.hpp"

#include "tools/troupe/takeover/units.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

namespace troupe::cli::takeover {

namespace pacemaker_control_detail {

constexpr std::size_t max_batch = 32'768;        // bytes; a script must fit in a pipe
constexpr std::chrono::minutes copy_timeout{10}; // each attribute needs a command, which reads the whole CIB
constexpr const char* status_script =            // --output-as exists since Pacemaker 2.0.3
    "xml=$(crm_mon -1 -r --output-as=xml) || xml=$(crm_mon -r --as-xml)\nprintf %s \"$xml\"";
constexpr const char* use_stored_cib = "export CIB_file=/var/lib/pacemaker/cib/cib.xml\n";
constexpr const char* maintenance_on = "crm_attribute --type=crm_config --name=maintenance-mode --update=true";
constexpr const char* maintenance_off = "crm_attribute --type=crm_config --name=maintenance-mode --delete";
constexpr const char* set_stickiness = "crm_attribute --type=rsc_defaults --name=resource-stickiness --update=1";

// Runs `edits` on a copy of `cib`, and returns the output of `query`. An empty `cib` stands for the live one.
std::string on_copy(const std::string& cib, const std::string& edits, const std::string& query) {
  const auto source = cib.empty() ? "cibadmin --query" : "printf %s " + shell_quoted(cib);
  return must(run_script({},
                         "work=$(mktemp -d)\ntrap 'rm -rf \"$work\"' EXIT\n" + source +
                             " >\"$work/cib.xml\"\nexport CIB_file=\"$work/cib.xml\"\n{ :\n" + edits +
                             "\n} >/dev/null\n" + query,
                         copy_timeout));
}

std::string transition_graph(const std::string& edits, const std::string& cib = {}) {
  return on_copy(cib, edits, R"sh(crm_simulate --xml-file="$CIB_file" --run --save-graph="$work/graph.xml" >/dev/null
cat "$work/graph.xml")sh");
}

// The plan with a default stickiness of 1, if that is shorter than `plan`.
std::optional<std::vector<planned_action>> plan_with_stickiness(const std::string& cib,
                                                                const std::vector<planned_action>& plan) {
  if (plan.empty() || parse_xml(cib).select_node("//rsc_defaults//*[@name='resource-stickiness'][@value!='0']"))
    return std::nullopt;
  auto shorter = disruptive_actions(transition_graph(fmt::format("{}\n{}", maintenance_off, set_stickiness), cib));
  return shorter.size() < plan.size() ? std::optional(std::move(shorter)) : std::nullopt;
}

// Each names one action of one transition.
std::set<std::string> transition_keys(const std::string& cib) {
  const auto document = parse_xml(cib);
  std::set<std::string> out;
  for (const auto& each : document.select_nodes("/cib/status//lrm_rsc_op/@transition-key"))
    out.insert(each.attribute().value());
  return out;
}

void run_all(const session& s, const host& on, const command_list& commands, const std::string& prefix = {}) {
  std::string batch;
  for (const auto& each : commands) {
    batch += each + "\n";
    if (batch.size() > max_batch || &each == &commands.back()) change(on, prefix + std::exchange(batch, {}), s.timeout);
  }
}

} // namespace pacemaker_control_detail

std::string live_cib() {
  return must(run_script({}, "cibadmin --query"));
}

std::string stored_cib(const node_record& node) {
  return must(run_script(node.machine(), std::string(pacemaker_control_detail::use_stored_cib) + "cat $CIB_file"));
}

std::string pacemaker_status() {
  return must(run_script({}, pacemaker_control_detail::status_script));
}

bool is_pacemaker_idle() {
  const auto status = parse_xml(pacemaker_status());
  const std::string controller = status.select_node("/*/summary/current_dc/@name").attribute().value();
  if (controller.empty() || status.select_node("/*/nodes/node[@online='false' or @pending='true']")) return false;
  if (has_probes(pacemaker_control_detail::transition_graph({}))) return false;
  return run_script({}, "crmadmin --status=" + shell_quoted(controller) + " 2>&1 | grep -w S_IDLE").has_value();
}

std::vector<planned_action> pacemaker_plan() {
  using namespace pacemaker_control_detail;
  return disruptive_actions(transition_graph(maintenance_off));
}

std::vector<planned_action> forecast_pacemaker_plan(const std::string& cib) {
  using namespace pacemaker_control_detail;
  const auto plan = disruptive_actions(transition_graph(maintenance_off, cib));
  return plan_with_stickiness(cib, plan).value_or(plan);
}

std::string resource_exempt_from_maintenance() {
  using namespace pacemaker_control_detail;
  const auto status = parse_xml(on_copy({}, maintenance_on, status_script));
  return status.select_node("/*/resources//resource[@managed='true'][@active='true']/@id").attribute().value();
}

std::string edited_cib(const std::string& cib, const command_list& commands) {
  using namespace pacemaker_control_detail;
  return on_copy(cib, fmt::format("{}\n{}", fmt::join(commands, "\n"), maintenance_on), "cat \"$CIB_file\"");
}

// The probes of a cloned group may need a second transition.
std::string probed_cib(const std::string& cib) {
  const std::string simulate = R"sh(crm_simulate --xml-file="$CIB_file" --simulate --save-output="$work/next.xml"
mv "$work/next.xml" "$CIB_file")sh";
  return edited_cib(cib, {pacemaker_control_detail::maintenance_on, simulate, simulate});
}

std::string node_with_active_pacemaker(const session& s) {
  // While Pacemaker starts or stops, only its file can be read. An agent's `pacemakerd -$` is not a daemon.
  const auto* script = R"sh(for comm in $(grep -lsxE 'pacemakerd|pacemaker-contr|crmd' /proc/[0-9]*/comm); do
  case $(tr '\0' ' ' 2>/dev/null <"${comm%/*}/cmdline") in
    '' | *' -$ '* | *' --version '* | *' -F '* | *' --features '* | *' metadata '*) continue ;;
  esac
  cibadmin --query || cat /var/lib/pacemaker/cib/cib.xml
  break
done)sh";
  for (const auto& node : s.pacemaker_nodes())
    if (const auto cib = must(run_script(node.machine(), script));
        !cib.empty() && !is_in_maintenance(cib, current_date()))
      return node.name;
  return {};
}

void check_pacemaker_installed(session& s) {
  const auto* script = R"sh(
for unit in $units; do
  [ "$(systemctl show --value --property=LoadState $unit)" = loaded ] ||
    { echo "$unit.service is missing or masked. Install or unmask it" >&2; exit 1; }
done
for file in /etc/corosync/corosync.conf /var/lib/pacemaker/cib/cib.xml; do
  [ -s $file ] || { echo "$file is missing. Copy it from another node" >&2; exit 1; }
done
corosync -t >/dev/null 2>&1 || { echo "Corosync rejects its configuration. See corosync -t" >&2; exit 1; })sh";
  for (const auto& node : s.pacemaker_nodes())
    if (const auto found = run_script(node.machine(), "units=" + shell_quoted(node.active_units) + script); !found)
      s.blockers.push_back({"pacemaker-missing", node.name, found.error().text});
}

void pause_pacemaker(const session& s) {
  using namespace pacemaker_control_detail;
  s.step("Putting Pacemaker into maintenance");
  change({}, maintenance_on, s.timeout);
  for (const auto& node : s.pacemaker_nodes())
    s.wait_until(node.name + " has stored maintenance-mode",
                 [&] { return is_in_maintenance(stored_cib(node), current_date()); });
  s.wait_until("Pacemaker is idle on all nodes", is_pacemaker_idle);
  change({}, "attrd_updater --refresh", s.timeout); // writes dampened attributes to the CIB
  if (const auto managed = resource_exempt_from_maintenance(); !managed.empty())
    throw step_failure("Pacemaker still manages " + managed +
                       ". Delete its meta attributes is-managed and maintenance");
}

void resume_pacemaker(const session& s) {
  s.step("Ending Pacemaker's maintenance");
  change({}, pacemaker_control_detail::maintenance_off, s.timeout);
}

void stop_pacemaker(const session& s) {
  const auto for_units = [](const char* test, const char* action) {
    return fmt::format(
        "for unit in {}; do\nif systemctl --quiet {} $unit 2>/dev/null; then systemctl --quiet {} $unit; fi\ndone\n",
        pacemaker_units, test, action);
  };
  for (const auto& node : s.pacemaker_nodes()) {
    s.step("Stopping and disabling Pacemaker on " + node.name);
    change(node.machine(),
           for_units("is-enabled", "disable") + "sync /etc/systemd/system/*.wants\n" + stop_unit_script("pacemaker"),
           s.timeout);
  }
  s.step("Stopping Corosync"); // last, so that no Pacemaker loses quorum
  for (const auto& node : s.pacemaker_nodes()) change(node.machine(), for_units("is-active", "stop"), s.timeout);
}

void start_pacemaker(const session& s) {
  s.step("Starting Corosync and Pacemaker");
  for (const auto& node : s.pacemaker_nodes()) change(node.machine(), "systemctl start corosync", s.timeout);
  for (const auto& node : s.pacemaker_nodes())
    change(node.machine(), "systemctl start " + node.active_units, s.timeout);
  s.step("Waiting for Pacemaker's probes");
  s.wait_until("Pacemaker is idle on all nodes", is_pacemaker_idle);
}

void repeat_probes(const session& s) {
  using namespace pacemaker_control_detail;
  s.step("Repeating Pacemaker's probes with the transient attributes");
  const auto earlier = transition_keys(live_cib());
  change({}, "crm_resource --refresh", s.timeout);
  s.wait_until("Pacemaker has discarded the first probes", [&] {
    return std::ranges::none_of(transition_keys(live_cib()), [&](const auto& key) { return earlier.contains(key); });
  });
  s.wait_until("Pacemaker is idle on all nodes", is_pacemaker_idle);
}

void enable_pacemaker(const session& s) {
  s.step("Restoring Pacemaker's systemd settings");
  for (const auto& node : s.pacemaker_nodes()) {
    const auto enable = node.enabled_units.empty() ? "" : "\nsystemctl --quiet enable " + node.enabled_units;
    // The node may have rebooted since start_pacemaker().
    change(node.machine(), transfer_drop_ins_script(false) + enable + "\nsystemctl start " + node.active_units,
           s.timeout);
  }
}

void edit_stored_cib(const session& s, const node_record& node, command_list commands) {
  using namespace pacemaker_control_detail;
  commands.emplace_back(maintenance_on);
  run_all(s, node.machine(), commands, use_stored_cib);
}

void edit_live_cib(const session& s, command_list commands) {
  commands.emplace_back("attrd_updater --refresh");
  pacemaker_control_detail::run_all(s, {}, commands);
}

void avoid_rebalancing(session& s) {
  using namespace pacemaker_control_detail;
  if (!plan_with_stickiness(live_cib(), pacemaker_plan())) return;
  change({}, set_stickiness, s.timeout);
  s.add_difference(
      {true, "stickiness", "Pacemaker's default is now 1, so that no resource moves to balance the nodes"});
}

} // namespace troupe::cli::takeover
