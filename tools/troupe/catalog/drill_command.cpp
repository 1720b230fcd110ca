// troupe drill: finds the failover that would fail.
#include "conf/cluster/removal.hpp"
#include "messages/config/node_kinds.hpp"
#include "messages/findings/queries.hpp"
#include "tools/troupe/catalog/drill.hpp"
#include "tools/troupe/change_flags.hpp"
#include "tools/troupe/commands.hpp"
#include "tools/troupe/daemon_link.hpp"

namespace troupe::cli {

namespace catalog::drill_command {

struct options : talk_options {
  std::vector<std::string> names, nodes;
  bool no_devices = false;

  [[nodiscard]] bool covers(const node_name& n) const { return nodes.empty() || std::ranges::count(nodes, n.text) > 0; }
};

std::expected<std::vector<check_job>, no_answer> jobs_for(const options& o, const config::cluster& c) {
  for (const auto& node : o.nodes)
    if (config::find_node(c, node_name{node}) == nullptr)
      return std::unexpected(no_answer{bad, "there is no node '" + node + "'. Run `troupe status` to list the names.",
                                       because(refusal_kind::unknown_node, {{"node", node}})});
  std::set<resource_name> resources;
  for (const auto& name : o.names) {
    auto named = conf::resources_named(c, name);
    if (!named)
      return std::unexpected(
          no_answer{bad, named.error().text, because(refusal_kind::unknown_resource, {{"resource", name}})});
    resources.insert(named->begin(), named->end());
  }
  if (o.names.empty())
    for (const auto& r : c.resources) resources.insert(r.name);
  auto jobs = resource_jobs(c, resources);
  if (!o.no_devices) std::ranges::copy(device_jobs(c, {}), std::back_inserter(jobs));
  std::erase_if(jobs, [&](const check_job& job) { return !o.covers(job.node); });
  return jobs;
}

// A failed device has its own report. A node that has none at all would otherwise go unmentioned.
void add_nodes_without_device(const options& o, const cluster_view& view, std::vector<check_report>& reports) {
  if (view.status.fails_over_by_lease) return;
  const bool has_exception = std::ranges::any_of(view.status.services, &console::service_line::pair_failover);
  const auto text = std::string("no fence device, so there is no automatic failover from this node") +
                    (has_exception ? ", except for addresses with pair-failover" : "") + ". Run `troupe device add`";
  for (const auto& m : view.status.members) {
    auto fences_it = [&](const auto& d) { return std::ranges::count(d.targets, m.node) > 0; };
    if (!m.unprovable || !o.covers(m.node) || std::ranges::any_of(view.configuration.devices, fences_it)) continue;
    reports.push_back({m.node,
                       console::check_task::device,
                       {},
                       {console::check_kind::device, console::check_result::warning, {}, text}});
  }
}

void add_nodes_without_cgroups(const options& o, const cluster_view& view, std::vector<check_report>& reports) {
  for (const auto& f : view.status.findings)
    if (console::is_lack_of_cgroups(f.kind) && o.covers(f.node))
      reports.push_back({f.node,
                         console::check_task::resource,
                         {},
                         {console::check_kind::node, console::check_result::warning, {}, console::text_of(f)}});
}

int run(options o) {
  o.names = split_at_commas(o.names);
  o.nodes = split_at_commas(o.nodes);
  return with_cluster_view(o, [&](const cluster_view& view) {
    auto jobs = jobs_for(o, view.configuration);
    if (!jobs) return fail(o, jobs.error());
    return run_checks(o, view, *jobs, [&](std::vector<check_report> reports) {
      if (!o.no_devices) add_nodes_without_device(o, view, reports);
      add_nodes_without_cgroups(o, view, reports);
      return show_checks(o, std::move(reports), o.verbose);
    });
  });
}

} // namespace catalog::drill_command

void add_drill(CLI::App& troupe, work& chosen) {
  auto& sub = declare(troupe, "drill", "Check that every node is ready for a failover",
                      "  troupe drill\n"
                      "  troupe drill db --node n3 --verbose\n\n"
                      "On every node that could run a resource, the command checks the agent, its\n"
                      "validate-all action, the systemd unit and the secrets. It also tests the fence\n"
                      "devices. It starts, stops and powers off nothing. To add your own test, such as\n"
                      "`nginx -t`, set the resource's key drill.command.\n\n"
                      "The exit status is 1 if a check fails or a node cannot be checked. A failure is\n"
                      "only inconclusive if a dependency, such as a mount, is on another node.");
  auto o = std::make_shared<catalog::drill_command::options>();
  sub.add_option("RESOURCE", o->names, "Resources or groups (default: all)");
  sub.add_option("--node", o->nodes, "Run the checks only on this node")->type_name("NODE")->allow_extra_args(false);
  sub.add_flag("--no-devices", o->no_devices, "Do not test the fence devices");
  sub.add_flag("-v,--verbose", o->verbose, "Also list the checks that passed");
  add_talk_options(sub, *o);
  sub.callback([o, &chosen] { chosen = [o] { return catalog::drill_command::run(*o); }; });
}

} // namespace troupe::cli
