#include "tools/pacemaker/import/plugins.hpp"

#include "messages/types/text.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <iterator>
#include <utility>

namespace troupe::pacemaker::import_cib {

namespace {

// What needs more than another name.
enum class meaning : std::uint8_t {
  same,
  hosts,       // whom it fences: "n1 n2", and perhaps what it calls them: "n1:vm1 n2=vm2"
  listed,      // the same, parted by semicolons only, so that a machine's name may have a blank
  how_it_acts, // how it resets a machine, or tells of it. With us each is switched off, read back, and on again
  ipmi_word,   // some words are others there
  interface,
  password_is,
  uri,
  transport,
  credentials,
};
struct renamed {
  std::string_view before, now;
  meaning is = meaning::same;
};
struct known_plugin {
  std::string_view name, agent;
  std::vector<renamed> params;
  config::parameters always{}; // what the older one took for granted
};

const std::vector<known_plugin>& known_plugins() {
  using enum meaning;
  static const std::vector<known_plugin> all{
      {"external/ipmi",
       "fence_ipmilan",
       {{"hostname", "", hosts},
        {"ipaddr", "ip"},
        {"userid", "username"},
        {"passwd", "password"},
        {"passwd_method", "", password_is},
        {"priv", "privlvl"},
        {"ipport", "ipport"},
        {"ipmitool", "ipmitool_path"},
        {"interface", "", interface}}},
      {"ipmilan",
       "fence_ipmilan",
       {{"hostname", "", hosts},
        {"ipaddr", "ip"},
        {"port", "ipport"},
        {"auth", "auth", ipmi_word},
        {"priv", "privlvl", ipmi_word},
        {"login", "username"},
        {"password", "password"},
        {"reset_method", "", how_it_acts}}},
      {"external/riloe",
       "fence_ilo",
       {{"hostlist", "", hosts},
        {"ilo_hostname", "ip"},
        {"ilo_user", "username"},
        {"ilo_password", "password"},
        {"ilo_protocol", "ribcl_version"},
        {"ilo_can_reset", "", how_it_acts},
        {"ilo_powerdown_method", "", how_it_acts}}},
      {"external/drac5",
       "fence_drac5",
       {{"hostname", "", hosts}, {"ipaddr", "ip"}, {"userid", "username"}},
       {{"ssh", "1"}}},
      {"external/ibmrsa-telnet",
       "fence_rsa",
       {{"nodename", "", hosts}, {"ip_address", "ip"}, {"username", "username"}, {"password", "password"}}},
      {"external/libvirt",
       "fence_virsh",
       {{"hostlist", "", hosts}, {"hypervisor_uri", "", uri}, {"reset_method", "", how_it_acts}}},
      {"external/rackpdu",
       "fence_apc_snmp",
       {{"hostlist", "", hosts}, {"pduip", "ip"}, {"community", "community"}},
       {{"snmp_version", "1"}}},
      {"apcmastersnmp",
       "fence_apc_snmp",
       {{"ipaddr", "ip"}, {"port", "ipport"}, {"community", "community"}},
       {{"snmp_version", "1"}}},
      {"external/vcenter",
       "fence_vmware_soap",
       {{"HOSTLIST", "", listed},
        {"VI_SERVER", "ip"},
        {"VI_PORTNUMBER", "ipport"},
        {"VI_PROTOCOL", "", transport},
        {"VI_CREDSTORE", "", credentials},
        {"RESETPOWERON", "", how_it_acts}},
       {{"ssl", "1"}}},
      {"external/ec2", "fence_aws_tag", {{"port", "plug"}, {"tag", "tag"}, {"profile", "profile"}}},
      {"external/gcpstonith",
       "fence_gce",
       {{"instance_name", "plug"}, {"gcloud_path", "", how_it_acts}, {"logging", "", how_it_acts}}},
  };
  return all;
}

// "n1:vm1 n2": whom it fences, and what it calls whom it does not call by its name.
void read_hosts(std::string_view text, std::string_view separators, config::parameters& out) {
  std::string list, map;
  for (const auto word : split_fields(text, separators)) {
    auto named = word.find_first_of(":=");
    if (word.empty() || word == "AUTO") continue; // AUTO: whom the device itself names
    list += (list.empty() ? "" : " ") + std::string(word.substr(0, named));
    if (named == std::string_view::npos) continue;
    map += (map.empty() ? "" : ";") + std::string(word.substr(0, named)) + ":";
    for (char c : word.substr(named + 1)) map += (c == ' ' ? "\\" : "") + std::string(1, c);
  }
  if (!list.empty()) out.emplace("pcmk_host_list", list); // unless the peer itself is told
  if (!map.empty()) out.emplace("pcmk_host_map", map);
}

// "qemu+ssh://root@host/system": whose virsh is called, and as whom. With ssh that is what fence_virsh does, with the
// same keys.
void read_uri(std::string_view uri, successor& out) {
  auto from = uri.find("://");
  auto host = from == std::string_view::npos ? std::string_view{} : uri.substr(from + 3);
  auto path = host.substr(std::min(host.find('/'), host.size()));
  host = host.substr(0, host.find('/'));
  auto user = host.find('@');
  out.params["username"] = user == std::string_view::npos ? "root" : std::string(host.substr(0, user));
  if (user != std::string_view::npos) host.remove_prefix(user + 1);
  out.params["ip"] = host.empty() ? "localhost" : std::string(host.substr(0, host.find(':')));
  if (auto port = host.find(':'); port != std::string_view::npos) out.params["ipport"] = host.substr(port + 1);
  if (uri.substr(0, std::min(from, uri.size())).ends_with("+ssh") && (path == "/system" || path.size() < 2)) return;
  out.to_do.push_back(fmt::format("it logs in with ssh and runs virsh, instead of connecting to {}", uri));
}

void translate(const renamed& to, const std::string& value, successor& out) {
  switch (to.is) {
  case meaning::same: out.params.emplace(to.now, value); break;
  case meaning::hosts: read_hosts(value, " ,;\t\n", out.params); break;
  case meaning::listed: read_hosts(value, ";", out.params); break;
  case meaning::how_it_acts: break;
  case meaning::ipmi_word:
    if (value == "md2")
      out.lost.emplace_back(to.before);
    else
      out.params.emplace(to.now, value == "straight" ? "password" : value == "admin" ? "administrator" : value);
    break;
  case meaning::interface:
    if (value == "lan" || value == "lanplus")
      out.params.emplace("lanplus", value == "lanplus" ? "1" : "0");
    else
      out.lost.emplace_back(to.before);
    break;
  case meaning::password_is: break; // see below: it says what another one means
  case meaning::uri: read_uri(value, out); break;
  case meaning::transport:
    if (value != "https") out.lost.emplace_back(to.before);
    break;
  case meaning::credentials:
    out.to_do.push_back(fmt::format("add the credentials that {}={} provided", to.before, value));
    break;
  }
}

} // namespace

std::optional<successor> successor_of(std::string_view plugin, const config::parameters& params) {
  auto known = std::ranges::find(known_plugins(), plugin, &known_plugin::name);
  if (known == known_plugins().end()) return std::nullopt;
  successor out{std::string(known->agent), {}, {}, {}};
  for (const auto& [name, value] : params) // of the cluster's, not of the agent
    if (name.starts_with("pcmk_")) out.params.emplace(name, value);
  for (const auto& [name, value] : params) {
    if (name.starts_with("pcmk_")) continue;
    auto to = std::ranges::find(known->params, std::string_view{name}, &renamed::before);
    if (to == known->params.end())
      out.lost.push_back(name);
    else
      translate(*to, value, out);
  }
  out.params.insert(known->always.begin(), known->always.end());
  if (auto how = params.find("passwd_method"); how != params.end() && how->second == "file")
    if (auto file = out.params.extract("password")) out.params.emplace("password_script", "cat " + file.mapped());
  return out;
}

} // namespace troupe::pacemaker::import_cib
