#include "tools/pacemaker/import/containers.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <charconv>
#include <optional>
#include <sstream>

namespace troupe::pacemaker::import_cib {

namespace {

const config::agent_ref agent{"ocf", "troupe", "container"};
constexpr const char* any_port = "3121";  // nothing of ours listens in there; the peer's bundle has to have one
constexpr const char* of_number = "-{n}"; // in the name of a folder
constexpr const char* logs = "/var/log/pacemaker/bundles/"; // where a bundle's have always been looked for

// They cannot do without the cluster's commands (tools/agent_commands/calls.txt).
constexpr cib::text dependent =
    " SAPInstance Stateful attribute conntrackd db2 drbd ethmonitor galera ifspeed mariadb mysql "
    "pgsql pgsqlms ping pingd rabbitmq-cluster rabbitmq-server-ha redis ";

void add(std::string& list, const std::string& item) {
  list += (list.empty() ? "" : " ") + item;
}

// The IPv4 address so many after that one; nothing if it is none.
std::optional<std::string> after(std::string_view first, std::uint32_t more) {
  std::uint32_t value = 0;
  for (int part = 0; part < 4; ++part) {
    std::uint8_t byte = 0;
    auto [end, wrong] = std::from_chars(first.data(), first.data() + first.size(), byte);
    if (wrong != std::errc{}) return std::nullopt;
    value = value << 8 | byte;
    first.remove_prefix(static_cast<std::size_t>(end - first.data()));
    bool dot = first.starts_with('.');
    if (dot != (part < 3)) return std::nullopt;
    if (dot) first.remove_prefix(1);
  }
  value += more;
  return fmt::format("{}.{}.{}.{}", value >> 24, value >> 16 & 255, value >> 8 & 255, value & 255);
}

void addresses(const cib::bundle_settings& b, const std::vector<node_name>& nodes, contained& out) {
  if (b.ip_range_start.empty()) return;
  std::string all;
  for (std::size_t i = 0; (out.numbered || i < nodes.size()) && i < std::min(b.replicas, config::max_instances); ++i) {
    auto own = after(b.ip_range_start, static_cast<std::uint32_t>(i));
    if (!own)
      return out.differs.push_back(fmt::format("ip-range-start={}: not an IPv4 address; left out", b.ip_range_start));
    add(all, fmt::format("{}={}/{}", out.numbered ? std::to_string(i) : nodes[i].text, *own,
                         b.host_netmask.empty() ? cib::text{"32"} : b.host_netmask));
  }
  out.params["addresses"] = all;
  if (!b.host_interface.empty()) out.params["interface"] = b.host_interface;
  if (nodes.size() > b.replicas && !out.numbered)
    out.differs.push_back(
        fmt::format("each node needs its own address, but there are {} for {} nodes: add more to `addresses`, or ban "
                    "the other nodes",
                    b.replicas, nodes.size()));
}

void storage(const cib::bundle_settings& b, const std::string& name, bool has_inner, contained& out) {
  std::string all;
  auto own = name + (out.numbered ? of_number : "");
  for (auto& s : b.storages) {
    auto source = s.source.empty() ? fmt::format("{}/{}", s.source_root, own) : std::string{s.source};
    add(all, fmt::format("{}:{}{}{}", source, s.target, s.options.empty() ? "" : ":", s.options));
    if ((source + std::string{s.target}).find_first_of(" :") != std::string::npos)
      out.differs.push_back(
          fmt::format("'{}' at '{}': paths in `storage` cannot contain a space or a colon", source, s.target));
    if (s.source.empty() && !out.numbered)
      out.differs.push_back(
          fmt::format("each node now uses {}: move its replica's data there from {}-N", source, source));
  }
  if (has_inner) add(all, fmt::format("{}{}:/var/log", logs, own));
  if (!all.empty()) out.params["storage"] = all;
}

} // namespace

contained container_of(const cib::bundle_settings& b, const std::string& name, const cib::resource* inner,
                       const config::parameters& inner_params, const std::vector<node_name>& nodes, bool speaks) {
  contained out;
  bool each_its_own = b.replicas_per_host > 1 || (!b.ip_range_start.empty() && nodes.size() > b.replicas) ||
                      std::ranges::any_of(b.storages, [](auto& s) { return s.source.empty(); });
  out.numbered = each_its_own && !speaks && b.promoted_max == 0 && b.replicas > 0;
  auto say = [&](const char* key, cib::text value) {
    if (!value.empty()) out.params[key] = value;
  };
  say("image", b.image);
  if (b.engine != "podman") say("engine", b.engine);
  say("network", b.network);
  say("options", b.options);
  say("command", b.run_command);
  std::string ports;
  for (auto& p : b.ports)
    add(ports, p.port.empty()       ? std::string{p.range}
               : p.internal.empty() ? std::string{p.port}
                                    : fmt::format("{}:{}", p.port, p.internal));
  say("ports", ports);
  storage(b, name, inner != nullptr, out);
  addresses(b, nodes, out);
  if (inner) {
    say("inside", fmt::format("ocf:{}:{}", inner->provider, inner->agent));
    if (speaks) say("commands", "true"), say("name", name);
    if (!speaks && inner->id != name) say("inside_name", inner->id);
    std::string lines;
    for (const auto& [key, value] : inner_params) {
      if (value.find('\n') != std::string::npos)
        out.differs.push_back(fmt::format("{} of {} has several lines; left out", key, inner->id));
      else
        lines += (lines.empty() ? "" : "\n") + key + "=" + value;
    }
    say("inside_params", lines);
    if (!speaks && (b.promoted_max > 0 || calls_the_cluster(inner->agent)))
      out.differs.push_back(
          fmt::format("{} calls cluster commands, but the cluster has no resource named {}", inner->agent, inner->id));
    if (b.run_command.find("remoted") != cib::text::npos)
      out.differs.push_back(
          "its command starts a daemon that connects to the old cluster: change or remove the command");
  }
  if (b.options.find("--restart") != cib::text::npos && b.options.find("--restart=no") == cib::text::npos)
    out.differs.push_back("the option --restart would start it outside the cluster's control: remove the option");
  if (b.replicas_per_host > 1 && !out.numbered)
    out.differs.push_back("several replicas per node are not supported if the agent calls cluster commands");
  return out;
}

bool calls_the_cluster(cib::text type) {
  return dependent.find(fmt::format(" {} ", type)) != cib::text::npos;
}

std::string bundle_name(const config::resource& r) {
  auto own = r.params.find("name");
  return own == r.params.end() ? r.name.text : own->second;
}

bool is_container(const config::resource& r) {
  return r.agent == agent;
}

void add_bundle(pugi::xml_node resources, const config::resource& r) {
  auto param = [&](const char* name) {
    auto found = r.params.find(name);
    return found == r.params.end() ? std::string{} : found->second;
  };
  auto say = [](pugi::xml_node e, const char* name, const std::string& value) {
    if (!value.empty()) e.append_attribute(name) = value.c_str();
  };
  auto bundle = resources.append_child("bundle");
  say(bundle, "id", bundle_name(r));
  auto engine = bundle.append_child(param("engine").empty() ? "podman" : param("engine").c_str());
  say(engine, "image", param("image"));
  if (r.clone && r.clone->max) say(engine, "replicas", std::to_string(*r.clone->max));
  if (r.numbered) say(engine, "replicas-per-host", std::to_string(r.numbered->node_max));
  if (r.promotable) say(engine, "promoted-max", std::to_string(r.promotable->max));
  say(engine, "network", param("network"));
  say(engine, "options", param("options"));
  say(engine, "run-command", param("command"));
  auto network = bundle.append_child("network");
  say(network, "control-port", any_port);
  auto first = param("addresses").substr(0, param("addresses").find(' '));
  if (auto at = first.find('='); at != std::string::npos) {
    auto mask = first.find('/', at);
    say(network, "ip-range-start", first.substr(at + 1, mask == std::string::npos ? mask : mask - at - 1));
    if (mask != std::string::npos) say(network, "host-netmask", first.substr(mask + 1));
    say(network, "host-interface", param("interface"));
  }
  std::istringstream ports{param("ports")}, mounts{param("storage")};
  for (std::string port; ports >> port;) {
    auto colon = port.find(':');
    auto mapping = network.append_child("port-mapping");
    say(mapping, port.find('-') == std::string::npos ? "port" : "range", port.substr(0, colon));
    if (colon != std::string::npos) say(mapping, "internal-port", port.substr(colon + 1));
  }
  auto storage = bundle.append_child("storage");
  for (std::string mount; mounts >> mount;) {
    if (!param("inside").empty() && mount.starts_with(logs)) continue; // the peer adds that by itself
    auto target = mount.find(':'), options = mount.find(':', target + 1);
    auto mapping = storage.append_child("storage-mapping");
    auto source = mount.substr(0, target), own = "/" + bundle_name(r) + of_number;
    bool of_each = source.ends_with(own);
    say(mapping, of_each ? "source-dir-root" : "source-dir",
        source.substr(0, source.size() - (of_each ? own.size() : 0)));
    say(mapping, "target-dir", mount.substr(target + 1, options == std::string::npos ? options : options - target - 1));
    if (options != std::string::npos) say(mapping, "options", mount.substr(options + 1));
  }
  auto meta = bundle.append_child("meta_attributes");
  auto told = [&](const char* name, const char* value) {
    auto pair = meta.append_child("nvpair");
    say(pair, "name", name), say(pair, "value", value);
  };
  if (r.clone && r.clone->notify) told("notify", "true");
  if (!r.managed) told("is-managed", "false");
  if (r.target == config::role::stopped) told("target-role", "Stopped");
  told("priority", std::to_string(r.priority).c_str());
  auto inside = param("inside");
  if (inside.empty()) return;
  auto service = bundle.append_child("primitive");
  auto type = inside.rfind(':');
  auto own_name = bundle_name(r) == r.name.text ? r.name.text + "-inside" : r.name.text;
  say(service, "id", param("inside_name").empty() ? own_name : param("inside_name"));
  say(service, "class", "ocf");
  say(service, "provider", inside.substr(4, type - 4));
  say(service, "type", inside.substr(type + 1));
  for (const auto& [kind, amount] : r.uses) {
    auto pair = service.append_child("utilization").append_child("nvpair");
    say(pair, "name", kind), say(pair, "value", std::to_string(amount));
  }
  auto params = service.append_child("instance_attributes");
  std::istringstream lines{param("inside_params")};
  for (std::string line; std::getline(lines, line);) {
    auto pair = params.append_child("nvpair");
    say(pair, "name", line.substr(0, line.find('='))), say(pair, "value", line.substr(line.find('=') + 1));
  }
}

} // namespace troupe::pacemaker::import_cib
