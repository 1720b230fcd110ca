#include "tools/troupe/takeover/preflight.hpp"

#include "conf/file.hpp"
#include "conf/host_names.hpp"
#include "conf/system_hosts.hpp"
#include "messages/config/trust.hpp"
#include "tools/pacemaker/import/corosync.hpp"
#include "tools/troupe/takeover/forecast.hpp"
#include "tools/troupe/takeover/node_checks.hpp"
#include "tools/troupe/takeover/pacemaker_control.hpp"
#include "tools/troupe/takeover/state_transfer.hpp"
#include "tools/troupe/takeover/troupe_control.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <sstream>

namespace troupe::cli::takeover {

namespace preflight_detail {

using address_map = std::map<std::string, std::vector<config::address>>;

constexpr std::chrono::seconds settle_timeout{30};  // for probes and actions that are in progress
constexpr std::uint16_t first_corosync_port = 5405; // each further link has the next one

// Announces the check, or reports that the operator has turned it off.
bool begin_check(session& s, const std::string& name, const std::string& title) {
  const bool skipped = std::ranges::count(s.given.skipped_checks, name) > 0;
  if (skipped)
    s.add_difference({false, name, "not checked, because of --skip-check"});
  else
    s.step(title);
  return !skipped;
}

void add_verdict(session& s, const char* feature, const check_verdict& verdict) {
  std::ranges::copy(verdict.blockers, std::back_inserter(s.blockers));
  for (const auto& text : verdict.warnings) s.add_difference({true, feature, text});
}

void check_ports(session& s, const std::function<address_map()>& addresses) {
  if (begin_check(s, "ports", "Testing the ports between the nodes"))
    add_verdict(s, "ports", judge_ports(test_ports_on_nodes(s, addresses(), s.given.undo), s.given.undo));
}

void check_fencing(session& s, const config::cluster& c, const std::string& cib) {
  if (c.devices.empty() || !begin_check(s, "fencing", "Testing the fence devices")) return;
  add_verdict(s, "fencing", judge_devices(c, test_devices_on_nodes(s, c, cib)));
  for (const auto& d : c.devices)
    if (!config::secrets_in(d.params).empty())
      s.add_difference({true, "fencing",
                        fmt::format("{0} needs a secret, and was not tested. After a takeover, run `troupe secret set` "
                                    "and `troupe device test {0}`",
                                    d.name.text)});
}

void check_plan(session& s, const char* manager, const char* advice, std::vector<planned_action> plan) {
  s.actions = std::move(plan);
  if (s.actions.empty()) return;
  std::vector<std::string> texts;
  for (const auto& action : s.actions) texts.push_back(action_text(action));
  const auto text = fmt::format("{} would {}", manager, fmt::join(texts, ", "));
  if (s.given.allow_actions) return s.say(text + ".");
  s.blockers.push_back({"actions-needed", {}, fmt::format("{}. {}, or add --allow-actions", text, advice)});
}

// Pacemaker decides on each node: an init script if there is one, and otherwise a unit. The conversion has only seen
// this node, and a probe cannot show the difference where the resource is stopped.
void check_service_class(session& s, const std::string& cib) {
  const auto* script = R"sh(
if (cd /etc/init.d 2>/dev/null && [ -e "$name" ]); then echo "an init script"
elif systemctl cat -- "$name" >/dev/null 2>&1; then echo "a unit"
fi)sh";
  const auto document = parse_xml(cib);
  for (const auto& each : document.select_nodes("/cib/configuration/resources//*[@class='service']")) {
    const std::string id = each.node().attribute("id").value(), type = each.node().attribute("type").value();
    const auto kind_on = [&](const node_record& node) {
      return first_line(must(run_script(node.machine(), "name=" + shell_quoted(type) + script)));
    };
    auto converted = kind_on(s.local_node());
    if (converted.empty()) converted = "a unit";
    for (const auto& node : s.pacemaker_nodes())
      if (const auto kind = kind_on(node); !kind.empty() && kind != converted)
        s.blockers.push_back(
            {"probe-mismatch", id,
             fmt::format("service:{} of {} is {} on {}, but was converted as {}. Make the nodes alike, "
                         "or choose the agent with --config",
                         type, id, kind, node.name, converted)});
  }
}

// Troupe runs an init script itself. If systemd started the service, it would restart what the script has stopped. The
// conversion cannot recognize every script that passes its actions to systemd, so this asks systemd.
void check_init_scripts(session& s, const config::cluster& target, const instance_map& instances) {
  for (const auto& r : target.resources) {
    if (r.agent.standard != "lsb" || r.agent.type.starts_with('/')) continue;
    for (const auto& node : s.pacemaker_nodes()) {
      const auto instance = instances.find({r.name.text, node.name});
      if (instance == instances.end() || instance->second.found == command::finding::not_held) continue;
      const auto script = "systemctl is-active -- " + shell_quoted(r.agent.type + ".service") + " || true";
      if (first_line(must(run_script(node.machine(), script))) != "active") continue;
      s.blockers.push_back({"probe-mismatch", r.name.text,
                            fmt::format("{0} runs as the unit {1}.service on {2}, which systemd could restart after "
                                        "Troupe has stopped lsb:{1}. Use the agent systemd:{1}, with --config",
                                        r.name.text, r.agent.type, node.name)});
      break;
    }
  }
}

void describe_fail_counts(session& s, const attribute_list& fail_counts) {
  for (const auto& ban : s.state.bans)
    s.add_difference({true, "fail counts",
                      fmt::format("{0} has failed on {1}, so it is banned from {2}{1}. End the ban with `troupe unban "
                                  "{0} {1}`; a cleanup does not end it",
                                  ban.resource, ban.node, ban.promoted ? "promotion on " : "")});
  if (!fail_counts.empty())
    s.add_difference({true, "fail counts", "they are reset, so a later failover may choose a node that has failed"});
}

address_map corosync_addresses() {
  namespace imports = pacemaker::import_cib;
  const auto text = must(conf::read_file("/etc/corosync/corosync.conf", imports::max_corosync_bytes)).text;
  std::vector<std::uint16_t> ports;
  std::istringstream words(text);
  for (std::string line; std::getline(words, line);) {
    std::istringstream fields(line);
    std::string key;
    if (std::uint16_t port = 0; fields >> key >> port && key == "mcastport:") ports.push_back(port);
  }
  address_map out;
  const auto read = must(imports::read_corosync(text));
  for (const auto& node : read.nodes)
    for (const auto& [ring, name] : node.addresses) {
      auto& all = out[node.name.empty() ? node.addresses.begin()->second : node.name];
      const bool is_ipv6 = name.find(':') != std::string::npos;
      const auto link = all.size();
      all.push_back({is_ipv6 ? name : must(conf::parse_node_address(name, conf::resolve_host)).host,
                     link < ports.size() ? ports[link] : static_cast<std::uint16_t>(first_corosync_port + link)});
    }
  return out;
}

void check_attributes(session& s, const std::string& cib) {
  const auto stored = runtime_state_of(cib, current_date()).attributes;
  for (const auto& item : troupe_runtime_state(s).attributes)
    if (item.value != "" && std::ranges::count(stored, item) == 0)
      s.blockers.push_back(
          {"attribute-not-portable", item.name,
           fmt::format("Pacemaker cannot store attribute {} of {} unchanged. Delete it, or remove tabs and line breaks "
                       "from its value, and spaces and punctuation from its name",
                       item.name, item.node.empty() ? "the cluster" : item.node.text)});
}

// Troupe's monitors have just called the agents of the others with the same parameters.
std::set<std::string> changed_resources(const config::cluster& recorded, const config::cluster& active) {
  std::set<std::string> out;
  for (const auto& r : recorded.resources) {
    const auto now = std::ranges::find(active.resources, r.name, &config::resource::name);
    if (now == active.resources.end() || now->agent != r.agent || now->params != r.params) out.insert(r.name.text);
  }
  return out;
}

} // namespace preflight_detail

void check_takeover(session& s, const config::cluster& target, const std::string& cib) {
  using namespace preflight_detail;
  check_ports(s, [&] {
    address_map out;
    for (const auto& node : target.nodes) out[node.name.text] = node.addresses;
    return out;
  });
  check_fencing(s, target, cib);

  forecast_input input{.configuration = target, .now = current_date()};
  input.instances = pacemaker_instances(pacemaker_status(), target);
  if (begin_check(s, "probes", "Comparing Troupe's probes with Pacemaker's status")) {
    std::set<std::string> names;
    for (const auto& r : target.resources) names.insert(r.name.text);
    const auto probed = probe_on_nodes(s, target, names, cib);
    std::ranges::copy(probe_blockers(input.instances, probed), std::back_inserter(s.blockers));
    for (const auto& [key, state] : probed) input.instances[key] = state;
    if (s.given.file.empty()) check_service_class(s, cib);
    check_init_scripts(s, target, input.instances);
  }

  const auto fail_counts = fail_count_attributes(cib);
  if (begin_check(s, "plan", "Forecasting Troupe's plan")) {
    input.runtime = runtime_state_of(cib, input.now);
    std::ranges::copy(resource_directives(cib, target), std::back_inserter(input.runtime.directives));
    input.bans = failure_bans(fail_counts, target, input.now);
    auto forecast = forecast_takeover(input);
    s.state.bans = std::move(forecast.bans);
    check_plan(s, "Troupe", "Change the configuration with --config", std::move(forecast.actions));
  }
  describe_fail_counts(s, fail_counts);
}

void check_handback(session& s) {
  using namespace preflight_detail;
  check_ports(s, corosync_addresses);
  const auto recorded = recorded_configuration(s);
  check_fencing(s, recorded, s.state.cib);

  std::optional<instance_map> instances;
  holds_within(settle_timeout, [&] { return (instances = troupe_instances(s)).has_value(); });
  if (!instances) // the handback starts the daemons, and is the way out if they do not work
    return s.add_difference({false, "plan", "not checked, because a node is offline or Troupe is busy"});
  if (!begin_check(s, "plan", "Forecasting Pacemaker's plan")) return;
  const auto cib = cib_after_handback(s);
  check_attributes(s, cib);
  const auto probed = probed_cib(cib);
  if (const auto changed = changed_resources(recorded, troupe_configuration(s));
      !changed.empty() && begin_check(s, "probes", "Checking the changed resources with their earlier parameters"))
    for (const auto& [key, state] : probe_on_nodes(s, recorded, changed, with_probe_results(probed, *instances)))
      (*instances)[key] = state;
  check_plan(s, "Pacemaker", "Move or fix these resources first",
             forecast_pacemaker_plan(with_probe_results(probed, *instances)));
}

} // namespace troupe::cli::takeover
