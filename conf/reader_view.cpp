#include "conf/reader_view.hpp"

#include "conf/secrets.hpp"
#include "messages/config/secret_reference.hpp"
#include "messages/config/virtual_ip.hpp"

#include <algorithm>
#include <array>
#include <map>

namespace troupe::conf {

namespace reader_detail {

constexpr auto none = std::string_view::npos;

struct public_names {
  std::string_view provider, types, parameters; // the lists are separated by spaces
};

// Command lines, option strings, URLs, queries and user names are never listed.
constexpr std::array public_parameters{
    public_names{"troupe", "command", "directory open_files"},
    public_names{"troupe", "postgresql",
                 "cluster bindir data_directory config_directory log_file port first_primary clients min_copies"},
    public_names{"troupe", "container", "image name engine storage addresses interface ports network open_files"},
    public_names{"troupe heartbeat", "mariadb mysql galera",
                 "binary client_binary config datadir log pid socket replication_port min_copies node_list "
                 "wsrep_cluster_address"},
    public_names{"troupe heartbeat", "redis", "bin client_bin config rundir pidfile_name socket_name port"},
    public_names{"heartbeat", "IPaddr IPaddr2 IPv6addr IPsrcaddr",
                 "ip ipv6addr ipaddress nic cidr_netmask broadcast iflabel"},
    public_names{"heartbeat", "Route", "destination device gateway source table family"},
    public_names{"heartbeat", "Filesystem", "device directory fstype"},
    public_names{"heartbeat", "LVM-activate", "vgname lvname vg_access_mode activation_mode"},
    public_names{"heartbeat", "exportfs", "clientspec directory fsid"},
    public_names{"heartbeat", "nfsserver", "nfs_ip nfs_shared_infodir"},
    public_names{"heartbeat", "apache nginx", "configfile httpd port"},
    public_names{"heartbeat", "pgsql pgsqlms",
                 "bindir pgctl psql pgdata datadir pghost pgport config socketdir tmpdir rep_mode node_list master_ip"},
    public_names{"heartbeat", "VirtualDomain", "config migration_transport"},
    public_names{"heartbeat", "docker podman", "image name"},
    public_names{"heartbeat", "symlink", "link target"},
    public_names{"heartbeat pacemaker", "Dummy Stateful", "state"},
    public_names{"pacemaker", "ping", "host_list name multiplier dampen"},
    public_names{"linbit", "drbd", "drbd_resource drbdconf"},
};
constexpr std::string_view of_addresses = "ip interface";
// All fence agents share these through their library.
constexpr std::string_view of_fence_devices = "ip ipaddr ipport plug port devices method delay power_wait lanplus ssl "
                                              "ssl_secure ssl_insecure";

bool lists(std::string_view words, std::string_view wanted) {
  for (std::size_t at = 0, end = 0; at < words.size(); at = end + 1) {
    end = std::min(words.find(' ', at), words.size());
    if (words.substr(at, end - at) == wanted) return true;
  }
  return false;
}

// Calls visit(place, value, shown) for each value that is not public. `place` is unique in the configuration.
template <class Visit>
class hidden_values {
public:
  explicit hidden_values(Visit visit)
    : visit_(std::move(visit)) {}

  void of(config::cluster& c) {
    for (auto& r : c.resources) of_resource("resource " + r.name.text, r);
    for (auto& d : c.devices)
      for (auto& [name, value] : d.params)
        if (!lists(of_fence_devices, name)) of_text("fence " + d.name.text + "/" + name, value);
    for (auto& a : c.alerts) {
      for (auto& [name, value] : a.params) of_text("alert " + a.name.text + "/" + name, value);
      of_list("alert " + a.name.text, a.recipients, 0);
    }
  }

private:
  void of_text(const std::string& place, std::string& value) {
    if (!value.empty() && config::secret_in(value).empty()) visit_(place, value, std::string(mask));
  }
  void of_url(const std::string& place, std::string& url) {
    if (auto shown = public_part_of_url(url); shown != url || url.ends_with(mask)) visit_(place + " http", url, shown);
  }
  void of_list(const std::string& place, std::vector<std::string>& items, std::size_t first) {
    for (auto i = first; i < items.size(); ++i) of_text(place + " " + std::to_string(i), items[i]);
  }
  void of_arguments(const std::string& place, std::vector<std::string>& command) { of_list(place, command, 1); }

  void of_resource(const std::string& place, config::resource& r) {
    for (auto& [name, value] : r.params)
      if (!is_public_parameter(r.agent, name)) of_text(std::string(place).append("/").append(name), value);
    for (std::size_t i = 0; i < r.tracks.size(); ++i) {
      const auto track = place + " track " + std::to_string(i);
      of_url(track, r.tracks[i].http);
      of_arguments(track, r.tracks[i].command);
    }
    for (std::size_t i = 0; i < r.hooks.size(); ++i)
      of_arguments(place + " hook " + std::to_string(i), r.hooks[i].command);
    if (r.drill) of_arguments(place + " drill", r.drill->command);
    if (!r.check) return;
    of_url(place + " check", r.check->http);
    of_arguments(place + " check", r.check->command);
  }

  Visit visit_;
};

// The first `separator` that is not within a TOML string.
std::size_t find_unquoted(std::string_view text, std::string_view separator) {
  bool quoted = false;
  for (std::size_t at = 0; at < text.size(); ++at) {
    if (!quoted && text.substr(at).starts_with(separator)) return at;
    if (text[at] == '"') quoted = !quoted;
    if (quoted && text[at] == '\\') ++at;
  }
  return none;
}

} // namespace reader_detail

bool is_public_parameter(const config::agent_ref& agent, std::string_view name) {
  using namespace reader_detail;
  if (agent == config::address_agent()) return lists(of_addresses, name);
  return agent.standard == "ocf" && std::ranges::any_of(public_parameters, [&](const public_names& row) {
           return lists(row.types, agent.type) && lists(row.provider, agent.provider) && lists(row.parameters, name);
         });
}

std::string public_part_of_url(const std::string& url) {
  const auto scheme = url.find("://");
  const auto path = scheme == std::string::npos ? scheme : url.find_first_of("/?#", scheme + 3);
  return path == std::string::npos || path + 1 == url.size() ? url : url.substr(0, path + 1).append(mask);
}

std::string without_url_paths(std::string_view text) {
  std::string out;
  while (true) {
    const auto begin = std::min(text.find("http://"), text.find("https://"));
    if (begin == std::string_view::npos) return out.append(text);
    auto url = text.substr(begin, text.find_first_of(" \t\n", begin) - begin);
    url = url.substr(0, url.find_last_not_of(".,:;") + 1); // these belong to the sentence
    out.append(text.substr(0, begin)).append(public_part_of_url(std::string(url)));
    text.remove_prefix(begin + url.size());
  }
}

config::cluster reader_view(config::cluster c) {
  c = without_secrets(std::move(c));
  reader_detail::hidden_values([](const std::string&, std::string& value, const std::string& shown) {
    value = shown;
  }).of(c);
  return c;
}

bool has_hidden_values(config::cluster c) {
  bool found = false;
  reader_detail::hidden_values([&](const std::string&, const std::string& value, const std::string& shown) {
    found = found || value == shown;
  }).of(c);
  return found;
}

config::cluster with_active_values(config::cluster proposed, const config::cluster& active) {
  using reader_detail::hidden_values;
  std::map<std::pair<std::string, std::string>, std::string> real;
  auto copy = active;
  hidden_values([&](const std::string& place, const std::string& value, const std::string& shown) {
    real[{place, shown}] = value;
  }).of(copy);
  proposed = with_active_secrets(std::move(proposed), active);
  // Naming another agent must not make a value public, so the active agent decides.
  std::map<resource_name, config::agent_ref> agents;
  for (const auto& r : active.resources) agents[r.name] = r.agent;
  const auto exchange_agents = [&] {
    for (auto& r : proposed.resources)
      if (const auto other = agents.find(r.name); other != agents.end()) std::swap(r.agent, other->second);
  };
  exchange_agents();
  hidden_values([&](const std::string& place, std::string& value, const std::string& shown) {
    const auto same = real.find({place, shown});
    // New values differ from each other, or their resources would be taken for copies.
    value = same != real.end() ? same->second : shown + place;
  }).of(proposed);
  exchange_agents();
  return proposed;
}

std::string without_hidden_changes(std::string_view details, const config::agent_ref& agent) {
  using namespace reader_detail;
  constexpr std::string_view prefix = "params.", separator = ", ", gap = "...";
  const auto whole = details.find(gap); // after a gap, the text may continue within a value
  details = details.substr(0, whole);
  std::string out;
  while (!details.empty()) {
    const auto change = details.substr(0, find_unquoted(details, separator));
    const auto key = change.substr(0, find_unquoted(change, ": "));
    const bool hides =
        key != change && key.starts_with(prefix) && !is_public_parameter(agent, key.substr(prefix.size()));
    out.append(out.empty() ? "" : separator).append(hides ? key : change).append(hides ? " changed" : "");
    details.remove_prefix(std::min(details.size(), change.size() + separator.size()));
  }
  return out.append(whole == none ? "" : gap);
}

} // namespace troupe::conf
