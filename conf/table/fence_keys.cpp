// The keys of [fence.NAME].
#include "conf/cluster/defaults.hpp"
#include "conf/own_agent.hpp"
#include "conf/table/sections.hpp"
#include "conf/toml/units.hpp"

namespace troupe::conf::rows {

using config::fence_device;

// A program name, never a path.
static format<std::string> fence_agent() {
  auto read = [](const slot& s) -> std::optional<std::string> {
    auto agent = as_text(config::max_name)(s);
    if (!agent || *agent == own_fence_agent) return agent;
    if (agent->starts_with("fence_") && *agent != "fence_" && name_fault(*agent).empty()) return agent;
    return s.wrong("invalid fence agent name", R"(name a program in /usr/sbin, such as "fence_ipmilan")");
  };
  return checked_text(string_type("string", config::max_name, "^(sbd|fence_[A-Za-z0-9._-]+)$",
                                  {"fence_ipmilan", "fence_brocade", "sbd"}),
                      read);
}

static row<fence_device> targets_key() {
  auto set = [](fence_device& d, std::vector<node_name> targets) {
    std::sort(targets.begin(), targets.end());
    d.targets = std::move(targets);
  };
  return computed_key<fence_device>("targets", &fence_device::targets, set,
                                    list_of(typed<node_name>(name_of_node()), 1, config::max_nodes),
                                    "The nodes that this device can fence.")
      .required(R"(["n1"])");
}

static row<fence_device> plugs_key() {
  auto get = [](const fence_device& d) {
    config::parameters out;
    for (const auto& [node, plug] : d.plugs) out.emplace(node.text, plug);
    return out;
  };
  auto set = [](fence_device& d, const config::parameters& plugs) {
    for (const auto& [node, plug] : plugs) d.plugs.emplace(node_name(node), plug);
  };
  return computed_key<fence_device>(
             "plugs", get, set, parameters(name_of_node().type),
             "The device's name for each node. With `{ n1 = \"2,3\" }`, n1 has two plugs and is off when both are.")
      .if_unset("the node names");
}

section_spec fence_section() {
  using proof = config::proof_kind;
  auto within_budget = [](const fence_device& d, const config::cluster&) {
    return value{{}, text_of(fence_timeout(d.budget))};
  };
  row_list<fence_device> keys{
      key("agent", &fence_device::agent, fence_agent(), "Name of a `fence_*` program, or `sbd`.")
          .required(R"("fence_ipmilan")"),
      targets_key(),
      plugs_key(),
      key("shared-plugs", &fence_device::shared_plugs, boolean(),
          "Allow a plug or BMC of this device to switch several nodes, such as two virtual machines on one host."),
      key("params", &fence_device::params, parameters(), "Agent parameters, such as the address and the user name.")
          .sensitive(),
      key("proves", &fence_device::proves, one_of<proof>({{"power", proof::power}, {"storage", proof::storage}}),
          "`power`: the device powers a node off. `storage`: it revokes the node's access to storage or a network."),
      key("site", &fence_device::site, name({"a", "b"}), "The site that the device is in, and fails with.")
          .if_unset("the site of its targets"),
      key("action", &fence_device::reboot, one_of<bool>({{"reboot", true}, {"off", false}}),
          "`reboot`: power off, verify, then power on. `off`: leave the node off."),
      key("level", &fence_device::level, count(1, config::max_fence_level),
          "Fencing level. Lower levels are tried first, unless they are known to fail. All devices of one level must "
          "succeed."),
      key("last-resort", &fence_device::last_resort, boolean(),
          "Use this device only after the lower levels have failed or used up their `timeout`. Set it on a device that "
          "powers off more than its target."),
      key("retries", &fence_device::retries, count(0, config::max_fence_retries),
          "How often a failed call is repeated within one attempt. Other levels and nodes are tried first."),
      key("timeout", &fence_device::timeout, time_span(100ms, 1h),
          "Time limit of one agent call. It is at least the sum of the agent's `login_timeout`, `shell_timeout`, "
          "`power_wait` and `power_timeout`. The agent's `delay` is added.")
          .by_default(R"(`"60s"`, or `budget` if that is shorter)", within_budget),
      key("budget", &fence_device::budget, time_span(100ms, 1h),
          "How long one attempt may keep starting calls. Must be at least `timeout`.")
          .by_default(fence_budget),
  };
  return section_by_name("fence", &config::cluster::devices, config::max_devices, name({"ipmi", "pdu"}),
                         "A fence (STONITH) device.", keys);
}

} // namespace troupe::conf::rows
