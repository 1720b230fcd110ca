// What a fence device switches for each of its targets: a plug of the equipment that its parameters lead to.
#include "conf/conflicts/claims.hpp"
#include "conf/conflicts/plug_location.hpp"
#include "conf/own_agent.hpp"
#include "messages/config/plugs.hpp"
#include "messages/config/secret_reference.hpp"
#include "messages/config/storage_fencing.hpp"
#include "messages/types/text.hpp"

#include <algorithm>
#include <sstream>

namespace troupe::conf::claims {

namespace of_devices {

// Their metadata has `port_as_ip`.
constexpr std::string_view known_bmc_agents[] = {
    "fence_alom",     "fence_amt",    "fence_amt_ws",   "fence_drac", "fence_idrac",    "fence_ilo",
    "fence_ilo2",     "fence_ilo3",   "fence_ilo3_ssh", "fence_ilo4", "fence_ilo4_ssh", "fence_ilo5",
    "fence_ilo5_ssh", "fence_ilo_mp", "fence_ilo_ssh",  "fence_imm",  "fence_ipmilan",  "fence_ipmilanplus",
    "fence_redfish",  "fence_rsa",    "fence_rsb"};

// All of these lead to the same equipment, whichever protocol the agent speaks. Another port may be forwarded, or
// belong to a virtual BMC.
constexpr std::string_view standard_ports[] = {"22",   "23",   "80",    "161",   "443",  "623",
                                               "6794", "8006", "16992", "16993", "16994"};

// They select one of several units behind an address.
constexpr std::string_view selectors[] = {"filter", "managed", "namespace", "partition", "suborg", "switch", "target"};

// Their plugs are names of virtual machines, in which case matters.
constexpr std::string_view case_sensitive_agents[] = {"fence_vbox", "fence_virsh", "fence_virt", "fence_xvm"};

// A parameter with one of these in its name says how to talk to the equipment, or names the plug.
constexpr std::string_view incidental[] = {"timeout", "retr",   "delay", "wait", "sleep", "verbose", "debug",
                                           "quiet",   "passw",  "login", "user", "_key",  "sudo",    "_path",
                                           "ssl",     "method", "plug",  "port", "uuid",  "nodename"};

bool is_bmc(const config::fence_device& d, const agent_traits& traits) {
  if (d.agent == "fence_drac5") // with a plug, it talks to a blade chassis
    return d.targets.size() == 1 && d.plugs.empty() && !d.params.contains("plug") && !d.params.contains("port");
  return std::ranges::count(known_bmc_agents, d.agent) > 0 || traits.bmc_agents.contains(d.agent);
}

std::string plug_spelling(const config::fence_device& d, const std::string& plug) {
  const bool is_uuid = plug.size() == 36 && std::ranges::count(plug, '-') == 4;
  return std::ranges::count(case_sensitive_agents, d.agent) > 0 && !is_uuid ? plug : spelling::plug(plug);
}

struct equipment {
  std::string id, shown;
};

equipment at_address(const config::fence_device& d, const std::string& address) {
  if (auto secret = config::secret_in(address); !secret.empty())
    return {address, "the address in secret " + std::string(secret)};
  const auto [host, port] = endpoint_of(d, address);
  equipment out{{}, port.empty() || std::ranges::count(standard_ports, port) > 0 ? host : host + " port " + port};
  out.id = out.shown;
  for (const auto& [name, value] : d.params)
    if (std::ranges::count(selectors, name) > 0) out.id += "\n" + name + "=" + lower_case(spelling::any_value(value));
  return out;
}

// Such as a cloud account.
equipment without_address(const config::fence_device& d) {
  equipment out{d.agent, d.agent};
  for (const auto& [name, value] : d.params) {
    const auto& key = name;
    if (std::ranges::none_of(incidental, [&](auto part) { return key.find(part) != std::string::npos; }))
      out.id += "\n" + name + "=" + spelling::any_value(value);
  }
  return out;
}

// As agents::fence::plugs_of(), which also has the metadata.
std::pair<std::vector<std::string>, key_path> plugs_for(const config::fence_device& d, const node_name& target,
                                                        const plug_location& found) {
  key_path at{"fence", d.name.text};
  if (d.plugs.contains(target)) return {found.outlets, at / "plugs" / target.text};
  if (!found.outlet_parameter.empty()) return {found.outlets, at / "params" / found.outlet_parameter};
  if (d.targets.size() == 1 && d.params.contains("nodename") && d.agent != "fence_pve") // there it names the host
    return {config::plugs_in(d.params.at("nodename"), d), at / "params" / "nodename"};
  return {found.outlets, at / "targets"};
}

// Without `systems_uri`, an agent controls the BMC's only machine, or its first one.
void add_bmc(std::vector<claim>& out, const config::fence_device& d, const node_name& target,
             const std::string& address, const key_path& key) {
  out.push_back(address_claim(address, {party::kind::equipment, target.text, d.name}, key));
  if (d.shared_plugs) return;
  auto bmc = at_address(d, address);
  out.push_back({"BMC " + bmc.id, "the BMC at " + bmc.shown, party{party::kind::plug, target.text, d.name, target.text},
                 key, reach::cluster, true});
  if (auto system = d.params.find("systems_uri"); system != d.params.end())
    out.back().part = lower_case(spelling::any_value(system->second));
}

void add_target(std::vector<claim>& out, const config::fence_device& d, const node_name& target, bool of_bmc) {
  const auto found = locate_plug(d, target);
  const auto& address = found.address_parameter;
  const key_path at{"fence", d.name.text};
  if (of_bmc && !address.empty() && !d.params.contains("port_as_ip"))
    return add_bmc(out, d, target, d.params.at(address),
                   d.targets.size() > 1 ? at / "targets" : at / "params" / address);
  if (!address.empty() && target == d.targets.front())
    out.push_back(
        address_claim(d.params.at(address), {party::kind::equipment, target.text, d.name}, at / "params" / address));
  auto [plugs, key] = plugs_for(d, target, found);
  for (const auto& plug : plugs) {
    if (plug.empty() || !config::secret_in(plug).empty()) continue;
    if (of_bmc) {
      add_bmc(out, d, target, plug, key);
    } else if (!d.shared_plugs) {
      auto unit = address.empty() ? without_address(d) : at_address(d, d.params.at(address));
      out.push_back({"plug " + plug_spelling(d, plug) + "\n" + unit.id, "plug " + plug + " of " + unit.shown,
                     party{party::kind::plug, target.text, d.name, plug}, key});
    }
  }
}

// SBD writes its messages to the start of each disk.
void add_sbd_disks(std::vector<claim>& out, const config::fence_device& d) {
  if (d.agent != own_fence_agent || d.targets.empty() || !d.params.contains("devices")) return;
  auto list = d.params.at("devices");
  std::ranges::replace_if(list, [](char c) { return c == ',' || c == ';'; }, ' ');
  std::istringstream words(list);
  for (std::string word; words >> word;) {
    const auto thing = "disk " + spelling::block_device(word);
    out.push_back({thing, thing, party{party::kind::equipment, d.targets.front().text, d.name},
                   key_path{"fence", d.name.text, "params", "devices"}});
  }
}

} // namespace of_devices

void add_fence_claims(std::vector<claim>& out, const config::cluster& c, const agent_traits& traits) {
  for (const auto& d : c.devices) {
    if (config::shuts_out(d) && config::goes_by_keys(d)) continue; // validate() compares reservation keys
    of_devices::add_sbd_disks(out, d);
    for (const auto& target : d.targets) of_devices::add_target(out, d, target, of_devices::is_bmc(d, traits));
  }
}

std::set<std::string> fence_agents_to_ask(const config::cluster& c, const config::cluster* active) {
  if (active != nullptr && active->devices == c.devices) return {};
  std::map<std::string, std::set<node_name>> targets_at;
  std::multimap<std::string, std::string> agents_at;
  for (const auto& d : c.devices) {
    auto address = locate_plug(d, {}).address_parameter;
    if (address.empty()) continue;
    auto id = of_devices::at_address(d, d.params.at(address)).id;
    targets_at[id].insert(d.targets.begin(), d.targets.end());
    if (!of_devices::is_bmc(d, {})) agents_at.emplace(id, d.agent);
  }
  std::set<std::string> out;
  for (const auto& [id, agent] : agents_at)
    if (targets_at.at(id).size() > 1) out.insert(agent);
  return out;
}

} // namespace troupe::conf::claims
