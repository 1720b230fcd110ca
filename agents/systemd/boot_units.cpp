#include "agents/systemd/boot_units.hpp"

#include "agents/systemd/commands.hpp"
#include "messages/types/text.hpp"

#include <algorithm>
#include <array>

namespace troupe::agents::systemd {

namespace boot_detail {

// By the agent's type; the names of Debian and of others.
struct known_units {
  std::string_view type;
  std::array<std::string_view, 3> units;
};
constexpr std::array known{
    known_units{"apache", {"apache2", "httpd"}},
    known_units{"asterisk", {"asterisk"}},
    known_units{"conntrackd", {"conntrackd"}},
    known_units{"dhcpd", {"isc-dhcp-server", "dhcpd"}},
    known_units{"dovecot", {"dovecot"}},
    known_units{"galera", {"mariadb", "mysql", "mysqld"}},
    known_units{"haproxy", {"haproxy"}},
    known_units{"mariadb", {"mariadb", "mysql", "mysqld"}},
    known_units{"mysql", {"mariadb", "mysql", "mysqld"}},
    known_units{"named", {"named", "bind9"}},
    known_units{"nfsserver", {"nfs-server"}},
    known_units{"nginx", {"nginx"}},
    known_units{"pgsql", {"postgresql"}},
    known_units{"postfix", {"postfix"}},
    known_units{"proftpd", {"proftpd"}},
    known_units{"rabbitmq-cluster", {"rabbitmq-server"}},
    known_units{"rabbitmq-server-ha", {"rabbitmq-server"}},
    known_units{"redis", {"redis-server", "redis"}},
    known_units{"slapd", {"slapd"}},
    known_units{"Squid", {"squid"}},
    known_units{"tomcat", {"tomcat10", "tomcat9", "tomcat"}},
    known_units{"varnish", {"varnish"}},
};

std::string_view file_of(std::string_view path) {
  return path.substr(path.rfind('/') + 1);
}

// "/run/nginx.pid": nginx.
std::string_view stem_of(std::string_view path) {
  auto file = file_of(path);
  return file.substr(0, file.rfind('.'));
}

// "/etc/haproxy/haproxy.cfg": haproxy.
std::string_view folder_in_etc(std::string_view path) {
  constexpr std::string_view etc = "/etc/";
  if (!path.starts_with(etc)) return {};
  path.remove_prefix(etc.size());
  auto end = path.find('/');
  return end == std::string_view::npos ? std::string_view{} : path.substr(0, end);
}

std::string_view unit_in(std::string_view parameter, std::string_view value) {
  auto is_one_of = [&](std::initializer_list<std::string_view> names) {
    return std::find(names.begin(), names.end(), parameter) != names.end();
  };
  if (is_one_of({"binfile", "binary", "httpd"})) return file_of(value);
  if (is_one_of({"pidfile", "pid"})) return stem_of(value);
  if (is_one_of({"config", "configfile", "conffile"})) return folder_in_etc(value);
  return {};
}

// What systemctl takes for a name, and not for an option or a pattern.
bool is_name(std::string_view text) {
  auto fits = [](char c) {
    return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') ||
           std::string_view("_-.@\\").find(c) != std::string_view::npos;
  };
  return !text.empty() && text.front() != '-' && text.size() < 200 && std::all_of(text.begin(), text.end(), fits);
}

std::string value_of(std::string_view block, std::string_view key) {
  for (auto line : split_fields(block, "\n"))
    if (line.size() > key.size() && line.starts_with(key) && line[key.size()] == '=')
      return std::string(line.substr(key.size() + 1));
  return {};
}

// A script of the old kind has no word of its own: it is started by who wants it.
bool starts_at_boot(std::string_view block) {
  auto state = value_of(block, "UnitFileState");
  return state.starts_with("enabled") || (state == "generated" && !value_of(block, "WantedBy").empty());
}

} // namespace boot_detail

using namespace boot_detail;

std::vector<unit_guess> units_like(const config::resource& r) {
  std::vector<unit_guess> out;
  auto add = [&](std::string_view name, bool own) {
    if (!is_name(name)) return;
    unit_guess one{unit_name(name), r.name, own};
    if (std::find(out.begin(), out.end(), one) == out.end()) out.push_back(std::move(one));
  };
  if (r.agent.standard == "systemd") add(r.agent.type, true);
  if (r.agent.standard != "ocf") return out;
  for (const auto& k : known)
    if (k.type == r.agent.type)
      for (auto unit : k.units) add(unit, false);
  for (const auto& [name, value] : r.params) add(unit_in(name, value), false);
  return out;
}

std::vector<unit_guess> units_like(const config::cluster& c) {
  std::vector<unit_guess> out;
  for (const auto& r : c.resources)
    for (auto& one : units_like(r))
      if (out.size() < max_asked_units) out.push_back(std::move(one));
  return out;
}

std::set<std::string> units_of(const config::cluster& c) {
  std::set<std::string> out;
  for (const auto& r : c.resources)
    if (r.agent.standard == "systemd") out.insert(unit_name(r.agent.type));
  return out;
}

command ask_boot(const std::vector<unit_guess>& guesses) {
  auto call = program({systemctl, "show", "--property=Id,UnitFileState,WantedBy,ActiveState",
                       "--property=TriggeredBy,ConsistsOf,BoundBy,Triggers", "--"});
  for (const auto& g : guesses) call.arguments.push_back(g.unit);
  return call;
}

// A paragraph for each that was asked for, in that order.
std::vector<unit_guess> started_at_boot(const std::vector<unit_guess>& guesses, std::string_view shown) {
  std::vector<unit_guess> out;
  for (const auto& g : guesses) {
    auto block = shown.substr(0, shown.find("\n\n"));
    shown.remove_prefix(std::min(block.size() + 2, shown.size()));
    auto id = value_of(block, "Id");
    if (id.empty() || !starts_at_boot(block)) continue;
    unit_guess one{id, g.resource, g.own};
    if (std::find(out.begin(), out.end(), one) == out.end()) out.push_back(std::move(one));
  }
  return out;
}

std::string boot_text(const unit_guess& g) {
  return g.unit + " is enabled: systemd starts it at boot, although the cluster manages it as resource " +
         g.resource.text;
}

std::string way_to_end(const unit_guess& g, bool runs) {
  constexpr std::string_view usual = ".service";
  auto name = g.unit.ends_with(usual) ? g.unit.substr(0, g.unit.size() - usual.size()) : g.unit;
  return (g.own || runs ? "systemctl disable " : "systemctl disable --now ") + name;
}

} // namespace troupe::agents::systemd
