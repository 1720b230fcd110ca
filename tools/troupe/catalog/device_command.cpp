// troupe device add, list, show, remove and test.
#include "conf/cluster/defaults.hpp"
#include "conf/toml/nearest.hpp"
#include "conf/toml/units.hpp"
#include "messages/types/utf8.hpp"
#include "tools/troupe/agent_check.hpp"
#include "tools/troupe/catalog/actions.hpp"
#include "tools/troupe/catalog/drill.hpp"
#include "tools/troupe/catalog/listing.hpp"
#include "tools/troupe/catalog/section_change.hpp"
#include "tools/troupe/commands.hpp"

namespace troupe::cli {

namespace catalog::device_command {

struct options : section_options {
  std::vector<std::string> targets; // NODE[=PLUG]
};

result<config::fence_device> new_device(const options& o) {
  auto params = parameters_to_add(o);
  if (!params) return std::unexpected(params.error());
  if (o.targets.empty()) return failure("name each node that the device can fence with --target NODE[=PLUG]");
  config::fence_device d;
  d.name.text = o.name;
  d.params = std::move(*params);
  d.budget = conf::fence_budget;
  d.timeout = conf::fence_timeout(d.budget);
  for (const auto& text : o.targets) {
    auto at = text.find('=');
    node_name node{text.substr(0, at)};
    if (!conf::name_fault(node.text).empty() || at == text.size() - 1 || !valid_utf8(text))
      return failure("invalid target '" + text + "'; write one --target NODE or --target NODE=PLUG for each node");
    if (std::ranges::count(d.targets, node) > 0)
      return failure("target " + node.text + " is given twice; write several plugs as --target " + node.text + "=1,2");
    d.targets.push_back(node);
    if (at != std::string::npos) d.plugs[node] = text.substr(at + 1);
  }
  return d;
}

result<void> all_configured(const config::cluster& c, const std::vector<std::string>& names) {
  if (c.devices.empty()) return failure("no fence device is configured. Add one with `troupe device add`.");
  std::vector<std::string> known;
  for (const auto& d : c.devices) known.push_back(d.name.text);
  for (const auto& name : names)
    if (std::ranges::count(known, name) == 0)
      return failure("there is no fence device '" + name + "'; " + conf::suggestion(name, known, "configured"));
  return {};
}

int add(const options& o) {
  auto d = new_device(o);
  if (!d) return fail(o, d.error().text, usage);
  return with_current_configuration(o, [&](const console::config_answer& now) {
    auto next = now.configuration;
    const bool exists = std::erase_if(next.devices, [&](const auto& old) { return old.name == d->name; }) > 0;
    if (exists && !o.if_needed)
      return fail(o, because(refusal_kind::already_exists, {{"device", o.name}}),
                  "fence device " + o.name + " already exists. Change it with `troupe set`, or choose another name.");
    auto folders = daemon_agent_folders(o);
    auto agent = agent_to_add(o, folders, true);
    if (!agent)
      return fail(o, because(refusal_kind::unknown_agent, {{"agent", o.arguments.front()}}), agent.error().text);
    d->agent = agent->name;
    next.devices.push_back(*d);
    // The key is removed from the file, not from the value, so that the default of `accepts` changes with it.
    auto sections = conf::sections_of(next);
    auto& cluster_keys = std::ranges::find(sections, "cluster", &conf::section::kind)->content;
    std::erase_if(cluster_keys, [](const auto& e) { return e.key == "fencing"; });
    if (next.fencing == config::fencing_policy::off && !o.json) std::puts("This also turns fencing on.");
    auto status = submit_addition(o, now, std::move(sections), "fence", folders);
    if (status == good && !exists && !o.json && !o.dry_run)
      std::printf("Test the device with `troupe device test %s`.\n", o.name.c_str());
    return status;
  });
}

// A plug that belongs to another node answers like the right one, so only the configuration can show this.
void add_shared_plugs(std::vector<check_report>& reports, const options& o, const cluster_view& view) {
  auto devices = view.configuration;
  devices.resources.clear();
  const auto names = o.names();
  auto is_tested = [&](const conf::party& p) { return names.empty() || std::ranges::count(names, p.device.text) > 0; };
  for (const auto& found : conf::find_conflicts(devices, check_agents(devices, daemon_agent_folders(o)).traits)) {
    if (!is_tested(found.first) && !is_tested(found.second)) continue;
    reports.push_back({view.self,
                       console::check_task::device,
                       found.second.device.text,
                       {console::check_kind::plug, console::check_result::failed, found.second.parameter,
                        found.key.text() + ": " + found.what + "; " + found.fix, node_name{found.second.name}}});
  }
}

void add_nodes_without_device(std::vector<check_report>& reports, const config::cluster& c) {
  for (const auto& n : c.nodes) {
    auto fences_it = [&](const config::fence_device& d) { return std::ranges::count(d.targets, n.name) > 0; };
    if (n.witness || !n.runs_in.empty() || std::ranges::any_of(c.devices, fences_it)) continue;
    reports.push_back({n.name,
                       console::check_task::device,
                       {},
                       {console::check_kind::node,
                        console::check_result::warning,
                        {},
                        "no fence device has this node as a target. Add one with `troupe device add`",
                        n.name}});
  }
}

int test(const options& o) {
  return with_cluster_view(o, [&](const cluster_view& view) {
    if (auto known = all_configured(view.configuration, o.names()); !known)
      return fail(o, because(refusal_kind::unknown_device, {{"device", o.name}}), known.error().text);
    auto jobs = device_jobs(view.configuration, o.names());
    if (jobs.empty())
      return fail(o, because(refusal_kind::cannot_fence),
                  "no node can use the device, because a node never fences itself. Add another node first.");
    return run_checks(o, view, jobs, [&](std::vector<check_report> reports) {
      add_shared_plugs(reports, o, view);
      if (o.names().empty()) add_nodes_without_device(reports, view.configuration);
      return show_checks(o, std::move(reports), true);
    });
  });
}

int run(const options& o) {
  if (is_listing(o.action)) return list_sections(o, "fence", o.action, o.names());
  if (o.action == "test") return test(o);
  if (o.action == "add") return add(o);
  return o.name.empty() ? fail(o, "name the fence device to remove", usage) : remove_sections(o, "fence");
}

} // namespace catalog::device_command

void add_device(CLI::App& troupe, work& chosen) {
  auto& sub = declare(troupe, "device", "Add, list, remove or test a fence (STONITH) device",
                      "  troupe device add bmc1 fence_ipmilan ip=192.0.2.101 username=admin \\\n"
                      "      --secret password=ipmi --target n1\n"
                      "  troupe device add pdu fence_apc_snmp ip=192.0.2.9 --set level=2 \\\n"
                      "      --target n1=3 --target n2=4\n"
                      "  troupe device list\n"
                      "  troupe device show pdu\n"
                      "  troupe device test pdu\n"
                      "  troupe device remove pdu\n\n"
                      "`add` and `remove` show the plan and, on a terminal, ask for confirmation.\n\n"
                      "`test` logs in to the device from every node that may use it, and reads the state\n"
                      "of every target's plug. It powers nothing off. Without a name it tests all\n"
                      "devices, and names the nodes that have none. A plug or BMC that two nodes share\n"
                      "fails. The exit status is 1 if a check fails or a node cannot be checked.");
  auto o = std::make_shared<catalog::device_command::options>();
  catalog::declare_action(sub, o->action, {"add", "list", "show", "remove", "test"},
                          {{"fence", "troupe fence NODE"}, {"check", "troupe device test"}});
  sub.add_option("DEVICE", o->name, "The name of the fence device");
  sub.add_option("--target", o->targets, "A node that the device can fence, and its plug (default: the node name)")
      ->type_name("NODE[=PLUG]")
      ->allow_extra_args(false)
      ->group(catalog::add_only);
  catalog::finish_declaration(sub, o, chosen, [o] { return catalog::device_command::run(*o); });
}

} // namespace troupe::cli
