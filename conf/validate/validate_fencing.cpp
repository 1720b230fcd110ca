#include "conf/own_agent.hpp"
#include "conf/toml/units.hpp"
#include "conf/validate/validation.hpp"
#include "messages/config/model.hpp"
#include "messages/config/virtual_ip.hpp"

#include <algorithm>
#include <set>
#include <string_view>

namespace troupe::conf::validation {

static void check_last_resort(subject& s, const config::fence_device& d) {
  const key_path at{"fence", d.name.text, "last-resort"};
  for (const auto& target : d.targets) {
    bool has_lower_level = false;
    for (const auto& other : s.c.devices) {
      if (!std::ranges::binary_search(other.targets, target)) continue;
      has_lower_level = has_lower_level || other.level < d.level;
      if (other.level == d.level && !other.last_resort)
        return s.error(at,
                       "device '" + other.name.text + "' fences node '" + target.text +
                           "' on the same level, and is no last resort",
                       "the devices of a level act together: give this one a higher level, or mark both");
    }
    if (!has_lower_level)
      return s.error(at, "node '" + target.text + "' has no fence device on a lower level",
                     "give this device a higher level than the node's other devices, or remove the key");
  }
}

static void check_device(subject& s, const config::fence_device& d, std::set<node_name>& covered) {
  key_path at{"fence", d.name.text};
  for (std::size_t i = 0; i < d.targets.size(); ++i) {
    covered.insert(d.targets[i]);
    if (!s.has_node(d.targets[i])) s.unknown_node(at / "targets", d.targets[i]);
    if (config::is_witness(s.c, d.targets[i]))
      s.warning(at / "targets", "'" + d.targets[i].text + "' is a witness and needs no fencing",
                "remove it from targets, because other clusters may depend on that machine");
    if (i > 0 && d.targets[i] == d.targets[i - 1])
      s.error(at / "targets", "node '" + d.targets[i].text + "' is listed twice", "name each node once");
  }
  for (const auto& [node, plug] : d.plugs)
    if (!std::binary_search(d.targets.begin(), d.targets.end(), node))
      s.error(at / "plugs" / node.text, "node '" + node.text + "' is not a target of this device",
              "add it to targets, or remove it here");
  if (d.agent == own_fence_agent) {
    if (!d.reboot)
      s.error(at / "action", "SBD resets a node and cannot keep it off", "remove it, or use a power fence device");
  }
  if (d.last_resort) check_last_resort(s, d);
  // They are told line by line.
  for (const auto& [name, value] : d.params)
    if (value.find('\n') != std::string::npos)
      s.error(at / "params" / name, "fence agents do not accept line breaks",
              "write one line, or pass a key or password in a file if the agent supports that");
  for (const auto& [node, plug] : d.plugs)
    if (plug.find('\n') != std::string::npos)
      s.error(at / "plugs" / node.text, "fence agents do not accept line breaks",
              "write one line; several plugs are separated by commas");
  if (d.budget < d.timeout)
    s.error(at / "budget",
            text_of(d.budget) + " is shorter than the timeout of " + text_of(d.timeout) + " for one call",
            "raise budget or lower timeout");
}

static std::string but_for_watchdogs(const config::cluster& c) {
  auto accepts_one = [](auto& r) { return r.accepts.contains(config::proof_kind::watchdog); };
  return std::ranges::any_of(c.resources, accepts_one) ? ", except for resources that accept 'watchdog'" : "";
}

// One voter of two can never prove that the other's lease has expired.
static void check_address_pair(subject& s) {
  const auto is_fenced = [&](const node_name& n) { return config::can_be_proved_dead(s.c, n); };
  const auto voters = config::electors(s.c);
  if (s.c.nodes.size() < 2 || voters.size() > 2) return;
  if (voters.size() == 2 && std::ranges::all_of(voters, is_fenced)) return;
  const auto lacks_key = [](const config::resource& r) { return config::is_address(r) && !r.pair_failover; };
  if (s.c.nodes.size() == 2 && std::ranges::none_of(s.c.resources, lacks_key)) return;
  s.warning({"fence"}, "with fewer than three voters, an address does not fail over when its node crashes",
            "two nodes need a witness, a fence device for each node, or `pair-failover = true` for the address");
}

static void check_policy(subject& s, bool needs_fencing) {
  if (!needs_fencing && s.c.fencing != config::fencing_policy::off) check_address_pair(s);
  if (needs_fencing && s.c.fencing == config::fencing_policy::none)
    s.warning({"fence"},
              "NO FENCING: if a node fails, there is no failover until you confirm that it is off" +
                  but_for_watchdogs(s.c),
              "add [fence.NAME], or accept the risk of split brain with fencing = \"off\" in [cluster]");
  if (s.c.fencing != config::fencing_policy::off) return;
  if (!s.c.devices.empty())
    s.error({"cluster", "fencing"}, "fencing is off, but devices are configured", "remove it, or the devices");
  s.warning({"cluster", "fencing"},
            "FENCING IS OFF: a lost node is assumed to be off. If it is only disconnected, its resources run twice "
            "(split brain) and data may be lost",
            "remove this key and add a [fence.NAME]");
}

void check_fencing(subject& s) {
  std::set<node_name> covered;
  for (const auto& d : s.c.devices) check_device(s, d, covered);
  const bool needs_fencing = !config::needs_only_leases(config::model(s.c));
  check_policy(s, needs_fencing);
  check_storage(s);
  if (s.c.devices.empty() || !needs_fencing) return;
  for (const auto& n : s.c.nodes)
    if (!covered.contains(n.name) && !n.witness && n.runs_in.empty())
      s.warning({"node", n.name.text},
                "no fence device: if this node fails, there is no failover until you confirm that it is off" +
                    but_for_watchdogs(s.c),
                "add it to the targets of a [fence.NAME]");
}

} // namespace troupe::conf::validation
