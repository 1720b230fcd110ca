#include "conf/own_agent.hpp"
#include "conf/toml/units.hpp"
#include "conf/validate/validation.hpp"
#include "messages/config/plugs.hpp"
#include "messages/config/storage_fencing.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <string_view>

namespace troupe::conf::validation {

// Notes the plugs of this node; answers another node that has one of them.
static std::optional<node_name> shares_a_plug(std::map<std::string, node_name>& called, const node_name& node,
                                              const std::vector<std::string>& plugs) {
  std::optional<node_name> other;
  for (const auto& one : plugs)
    if (auto& first = called.emplace(one, node).first->second; first != node && !one.empty()) other = first;
  return other;
}

static void check_device(subject& s, const config::fence_device& d, std::set<node_name>& covered) {
  key_path at{"fence", d.name.text};
  for (std::size_t i = 0; i < d.targets.size(); ++i) {
    covered.insert(d.targets[i]);
    if (!s.has_node(d.targets[i])) s.unknown_node(at / "targets", d.targets[i]);
    if (config::is_witness(s.c, d.targets[i]))
      s.warning(at / "targets", "'" + d.targets[i].text + "' is a witness: no loss of it has to be proved",
                "remove it here; other clusters may need that machine");
    if (i > 0 && d.targets[i] == d.targets[i - 1])
      s.error(at / "targets", "node '" + d.targets[i].text + "' twice", "name each node once");
  }
  for (const auto& [node, plug] : d.plugs)
    if (!std::binary_search(d.targets.begin(), d.targets.end(), node))
      s.error(at / "plugs" / node.text, "node '" + node.text + "' is no target of this device",
              "add it to targets, or remove it here");
  if (d.agent == own_fence_agent) {
    if (!d.reboot)
      s.error(at / "action", "a machine that sbd has reset starts again", "remove it, or name a power switch");
  }
  // They are told line by line.
  for (const auto& [name, value] : d.params)
    if (value.find('\n') != std::string::npos)
      s.error(at / "params" / name, "more than one line, which no fence agent can be told",
              "write one line; for a key or a password name a file or script, as the agent takes it");
  std::map<std::string, node_name> called;
  for (const auto& [node, plug] : d.plugs) {
    if (plug.find('\n') != std::string::npos)
      s.error(at / "plugs" / node.text, "more than one line, which no fence agent can be told",
              "write one line; several plugs are separated by commas");
    if (config::shuts_out(d) && config::goes_by_keys(d)) continue; // of keys that is an error
    if (auto other = shares_a_plug(called, node, config::plugs_in(plug, d)))
      s.warning(at / "plugs" / node.text,
                (d.plugs.at(*other) == plug ? "the same as of '" : "one of them is also that of '") + other->text +
                    "': whoever of them is lost, both are switched off",
                "say what the device calls each of them");
  }
  if (d.budget < d.timeout)
    s.error(at / "budget", text_of(d.budget) + " for a whole attempt, " + text_of(d.timeout) + " for one call of it",
            "give the attempt as long as one call at least");
}

static std::string but_for_watchdogs(const config::cluster& c) {
  auto accepts_one = [](auto& r) { return r.accepts.contains(config::proof_kind::watchdog); };
  return std::ranges::any_of(c.resources, accepts_one) ? ", unless it accepts 'watchdog'" : "";
}

static void check_policy(subject& s) {
  if (s.c.fencing == config::fencing_policy::none)
    s.warning(
        {"fence"},
        "NO FENCING: after the loss of a node, what ran there stays down until an operator says that the node is dead" +
            but_for_watchdogs(s.c),
        "add [fence.NAME], or accept the price of [cluster] fencing = \"off\"");
  if (s.c.fencing != config::fencing_policy::off) return;
  if (!s.c.devices.empty())
    s.error({"cluster", "fencing"}, "fencing is off, but devices are configured", "remove it, or the devices");
  s.warning({"cluster", "fencing"},
            "FENCING IS OFF: a lost node is assumed dead; if it is only cut off, what runs there runs twice, and its "
            "data may be lost",
            "configure a device: [fence.NAME]");
}

void check_fencing(subject& s) {
  std::set<node_name> covered;
  for (const auto& d : s.c.devices) check_device(s, d, covered);
  check_policy(s);
  check_storage(s);
  if (s.c.devices.empty()) return;
  for (const auto& n : s.c.nodes)
    if (!covered.contains(n.name) && !n.witness && n.runs_in.empty())
      s.warning({"node", n.name.text},
                "no device fences it: after its loss, what ran there stays down until an operator says that it is dead" +
                    but_for_watchdogs(s.c),
                "add it to the targets of a [fence.NAME]");
}

} // namespace troupe::conf::validation
