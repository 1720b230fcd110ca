#include "tools/troupe/takeover/agent_tests.hpp"

#include "actors/cluster/holdings.hpp"
#include "actors/fencing/device_work.hpp"
#include "actors/resource/calls.hpp"
#include "actors/resource/verdict.hpp"
#include "agents/lsb/script.hpp"
#include "agents/secret_processes.hpp"
#include "messages/config/model.hpp"
#include "messages/config/node_kinds.hpp"
#include "messages/config/ordering.hpp"
#include "messages/config/trust.hpp"
#include "messages/config/virtual_ip.hpp"
#include "tools/client/settle/poll.hpp"
#include "tools/troupe/takeover/direct_processes.hpp"
#include "tools/troupe/takeover/forecast.hpp"

#include <poll.h>

namespace troupe::cli::takeover {

namespace agent_tests_detail {

constexpr int max_device_attempts = 2; // Pacemaker's own monitor may occupy the device's only session

// secret_processes masks the passwords that an agent repeats. No secret is set before the cluster exists.
agents::outcome run_agent(const agent_settings& here, agents::command call) {
  for (const auto& [name, value] : agents::base_environment(here.variables, here.commands))
    if (name == "PATH" || !call.environment.contains(name)) call.environment[name] = value;
  const bool is_device = !call.input.empty();
  direct_processes direct;
  agents::secret_processes masking(direct, [](const std::string&) { return std::optional<std::string>(); });
  agents::outcome out;
  masking.run({is_device ? std::string(agents::device_slices) + "test" : "probe", "test"}, std::move(call),
              [&](agents::outcome how) { out = std::move(how); });
  return out;
}

agents::outcome probe_unit(const agent_settings& here, agents::systemd::operation unit, duration timeout) {
  const auto deadline = settle::clock_now() + timeout;
  for (auto left = timeout; left > duration{}; left = deadline - settle::clock_now()) {
    auto call = unit.next();
    call.timeout = left;
    if (auto ended = unit.ended(run_agent(here, std::move(call)))) return *ended;
    if (unit.on_its_way())
      ::poll(nullptr, 0, static_cast<int>(agents::systemd::look_again / std::chrono::milliseconds{1}));
  }
  return agents::exited{resource::exit_generic, true, {}, {}};
}

agents::outcome run_probe(const agent_settings& here, const resource::agent_call& probe) {
  if (probe.unit) return probe_unit(here, *probe.unit, probe.call.timeout);
  agents::outcome how = agents::not_started{ENOENT, probe.agent + " is not installed"};
  for (const auto& program : probe.programs) {
    auto call = probe.call;
    call.arguments.at(0) = program;
    how = run_agent(here, std::move(call));
    if (!resource::missing(how)) break;
  }
  return probe.script.empty() ? how : agents::lsb::as_ocf(how, probe.script);
}

fencing::device_test run_device_test(const agent_settings& here, const config::fence_device& d) {
  agents::fence::installation where;
  where.folders = here.fence_agents;
  // The time stands still, so no periodic check follows the test.
  const instant now{}, later = now + fencing::check_every;
  fencing::device_work work(d, where, later, node_name{here.node});
  for (const auto& target : d.targets) work.set_online(now, target, true, later);
  for (auto outputs = work.test(now); !outputs.empty();)
    for (const auto& each : std::exchange(outputs, {}))
      if (const auto* call = std::get_if<fencing::device_work::start_call>(&each))
        outputs = work.answered(now, call->number, run_agent(here, call->what));
  return work.status().last_test;
}

std::string error_for(const fencing::device_test& test, const node_name& target) {
  using agents::fence::power;
  const auto plugs = test.readings.find(target);
  if (!test.trouble.empty() || plugs == test.readings.end()) return test.trouble;
  for (const auto& plug : plugs->second)
    if (plug.power.is == power::unknown) return "cannot read the state of plug " + plug.plug + ": " + plug.power.why;
  const auto is_on = [](const auto& plug) { return plug.power.is == power::on; };
  return std::ranges::any_of(plugs->second, is_on) ? "" : "its plug is reported as off, although the node is online";
}

} // namespace agent_tests_detail

instance_map probe_resources(const agent_settings& here, const config::cluster& c, const std::set<std::string>& names,
                             stamp now) {
  resource::agent_place place{{}, node_name{here.node}};
  place.where.folders = here.resource_agents;
  place.where.commands = here.commands;
  place.where.control = here.control;
  const auto state = formed_state(c, now);
  const config::ordering order(config::model{c});
  const auto never = config::never_on(c, place.self);
  instance_map out;
  for (const auto& r : c.resources) {
    if (!names.contains(r.name.text) || never.contains(r.name) || config::is_address(r)) continue;
    resource::blueprint how{{}, std::make_shared<config::resource>(r), {}, order.notifies(r.name)};
    if (const auto& may = cluster::standing_of(state, r.name)->may;
        r.clone || r.promotable || may != cluster::allowance{})
      how.copies = may;
    const auto probe = resource::probe_of(place, {r.name}, how);
    const auto ended = agent_tests_detail::run_probe(here, probe);
    auto verdict = resource::of_probe(ended);
    // As in the daemon: an agent that is missing has started nothing here.
    if (!probe.unit && resource::missing(ended)) verdict.found = command::finding::not_held;
    auto& result = out[{r.name.text, here.node}] = {verdict.found, verdict.exit_code};
    if (verdict.found == command::finding::failed)
      result.error = resource::of_action(ended, probe.agent, probe.call.timeout).note;
  }
  return out;
}

std::vector<device_result> test_devices(const agent_settings& here, const config::cluster& c) {
  using namespace agent_tests_detail;
  const node_name self{here.node};
  std::vector<device_result> out;
  for (const auto& d : c.devices) {
    if (!config::uses_device(c, self, d)) continue;
    auto targets = d.targets;
    std::erase(targets, self);
    fencing::device_test test;
    const auto fails = [&](const node_name& target) { return !error_for(test, target).empty(); };
    for (int attempt = 0; attempt < max_device_attempts && config::secrets_in(d.params).empty(); ++attempt) {
      test = run_device_test(here, d);
      if (std::ranges::none_of(targets, fails)) break;
    }
    for (const auto& target : targets) out.push_back({d.name.text, here.node, target.text, error_for(test, target)});
  }
  return out;
}

} // namespace troupe::cli::takeover
