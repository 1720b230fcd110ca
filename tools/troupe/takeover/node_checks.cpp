#include "tools/troupe/takeover/node_checks.hpp"

#include "conf/cluster/cluster_file.hpp"
#include "conf/cluster/cluster_writer.hpp"
#include "conf/file.hpp"
#include "tools/client/shell_words.hpp"
#include "tools/troupe/takeover/agent_tests.hpp"
#include "tools/troupe/takeover/environment.hpp"
#include "tools/troupe/takeover/nodes.hpp"
#include "tools/troupe/takeover/port_test.hpp"

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include <future>

namespace troupe::config {
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(address, host, port)
} // namespace troupe::config

namespace troupe::cli::takeover {

NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(agent_settings, node, resource_agents, fence_agents, variables, control)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(port_test, addresses, listen, tcp)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(port_result, node, sender, address, udp, tcp)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(device_result, device, node, target, error)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(instance_state, found, exit_code, error)

namespace node_checks_detail {

// /run and /tmp may be mounted with noexec.
constexpr const char* directory_script = R"sh(work=$(mktemp -d /var/lib/troupe-check.XXXXXX)
trap 'rm -rf "$work"' EXIT
trap 'exit 1' HUP INT PIPE TERM
)sh";

// attrd_updater ignores CIB_file, so its updates are dropped. $attrd answers the queries.
constexpr const char* commands_script = R"sh(
for name in cibadmin crm_attribute crm_failcount crm_master crm_mon crm_node crm_resource crm_simulate crm_standby \
    crm_ticket crm_verify crmadmin; do
  real=$(command -v $name) || continue
  printf '#!/bin/sh\nCIB_file=%s exec %s "$@"\n' "$work/cib.xml" "$real" >"$work/$name"
done
cat >"$work/attrd_updater" <<END
#!/bin/sh
for word; do
  case \$word in -[BDRUYv]* | --update* | --delete | --refresh) exit 0 ;; esac
done
exec $attrd "\$@"
END
chmod 700 "$work"/*
)sh";

// The script runs in a subshell, where $$ names its parent.
std::string limits_script(const node_environment& found) {
  std::string out = "shell=$(exec sh -c 'echo $PPID')\n";
  for (const auto& [name, limit] : found.limits)
    out += "prlimit --pid $shell $(echo " + shell_quoted(name + "=" + limit) +
           " | tr A-Z a-z | sed 's/^limit/--/; s/infinity/unlimited/g') || true\n";
  return out;
}

template <class Answer>
Answer ask_node(const session& s, const node_record& node, const nlohmann::json& request, const std::string& setup) {
  // The lock is not passed on, because an agent may leave a process behind.
  const auto script = directory_script + setup + "printf %s " + shell_quoted(request.dump()) +
                      " >\"$work/request.json\"\ncd /\ntroupe takeover --node-check \"$work\" 9<&-";
  const auto output = must(run_script(node.machine(), with_lock(script), s.timeout + port_test_timeout));
  try {
    return nlohmann::json::parse(output).get<Answer>();
  } catch (const nlohmann::json::exception&) {
    throw step_failure(node.name + " returned a malformed result. Install the same version of Troupe on all nodes");
  }
}

template <class Answer>
Answer ask_agents(const session& s, const node_record& node, nlohmann::json request, const config::cluster& c,
                  const std::string& cib) {
  const auto settings = settings_of(node);
  auto found = must(parse_environment(node.environment));
  for (const auto& [name, value] : settings.environment) found.variables[name] = value;
  request["settings"] =
      agent_settings{node.name, settings.resource_agents, settings.fence_agents, found.variables, settings.control, {}};
  request["configuration"] = conf::toml_text(conf::sections_of(c));
  const auto* attrd = s.given.undo ? "attrd=$(dirname \"$(command -v troupe)\")/../libexec/troupe/attrd_updater"
                                   : "attrd=$(command -v attrd_updater)";
  return ask_node<Answer>(s, node, request,
                          limits_script(found) + "printf %s " + shell_quoted(cib) + " >\"$work/cib.xml\"\n" + attrd +
                              commands_script);
}

template <class Ask>
auto on_all_at_once(const std::vector<node_record>& nodes, Ask ask) {
  using answer = decltype(ask(nodes.front()));
  std::vector<std::future<answer>> running;
  for (const auto& node : nodes) running.push_back(std::async(std::launch::async, ask, node));
  answer out;
  for (auto& each : running)
    for (const auto& item : each.get()) out.insert(out.end(), item);
  return out;
}

nlohmann::json results_for(const nlohmann::json& request, const std::string& directory) {
  if (request.contains("ports"))
    return run_port_test(request.at("node").get<std::string>(), request.at("ports").get<port_test>());
  auto here = request.at("settings").get<agent_settings>();
  here.commands = directory;
  conf::diagnostics found;
  const auto c = conf::parse_cluster_file(request.at("configuration").get<std::string>(), found);
  if (!c) throw step_failure(found.text("the configuration"));
  if (!request.contains("resources")) return test_devices(here, *c);
  return probe_resources(here, *c, request.at("resources").get<std::set<std::string>>(), current_date());
}

} // namespace node_checks_detail

std::vector<port_result> test_ports_on_nodes(const session& s,
                                             std::map<std::string, std::vector<config::address>> addresses,
                                             bool for_corosync) {
  using namespace node_checks_detail;
  // This also waits for the test of an interrupted run, which would answer in place of the new one.
  const auto script = with_lock(fmt::format("systemctl is-active {} || true", for_corosync ? "corosync" : "trouped"));
  std::erase_if(addresses, [&](const auto& each) {
    return std::ranges::count(s.state.nodes, each.first, &node_record::name) == 0;
  });
  std::vector<node_record> nodes;
  for (const auto& node : s.state.nodes) {
    if (first_line(must(run_script(node.machine(), script, s.timeout))) == "active") addresses.erase(node.name);
    if (addresses.contains(node.name)) nodes.push_back(node);
  }
  return on_all_at_once(nodes, [&](const node_record& node) {
    port_test test{addresses, addresses.at(node.name), !for_corosync};
    if (const auto listen = settings_of(node).listen; !listen.empty() && !for_corosync) test.listen = listen;
    return ask_node<std::vector<port_result>>(s, node, {{"node", node.name}, {"ports", test}}, {});
  });
}

instance_map probe_on_nodes(const session& s, const config::cluster& c, const std::set<std::string>& resources,
                            const std::string& cib) {
  using namespace node_checks_detail;
  if (resources.empty()) return {};
  auto request = nlohmann::json::object();
  request["resources"] = resources;
  return on_all_at_once(s.pacemaker_nodes(),
                        [&](const node_record& node) { return ask_agents<instance_map>(s, node, request, c, cib); });
}

// One node at a time, because many devices allow only one session.
std::vector<device_result> test_devices_on_nodes(const session& s, const config::cluster& c, const std::string& cib) {
  std::vector<device_result> out;
  for (const auto& node : s.pacemaker_nodes())
    std::ranges::copy(
        node_checks_detail::ask_agents<std::vector<device_result>>(s, node, nlohmann::json::object(), c, cib),
        std::back_inserter(out));
  return out;
}

void answer_node_check(const std::string& directory) {
  const auto text = must(conf::read_file(directory + "/request.json", max_script_output)).text;
  try {
    const auto results = node_checks_detail::results_for(nlohmann::json::parse(text), directory);
    std::puts(results.dump(-1, ' ', false, nlohmann::json::error_handler_t::replace).c_str());
  } catch (const nlohmann::json::exception&) { // its text may quote a password
    throw step_failure("the request is malformed. Install the same version of Troupe on all nodes");
  }
}

} // namespace troupe::cli::takeover
