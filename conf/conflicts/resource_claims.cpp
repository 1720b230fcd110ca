// What a resource manages. Agents mark such parameters as `unique`, but the flag is missing where it matters most
// (Filesystem, LVM-activate, IPv6addr), and often wrong elsewhere. So the table below replaces it for common agents.
#include "conf/conflicts/claims.hpp"
#include "conf/conflicts/overlap.hpp"
#include "conf/conflicts/spelling.hpp"
#include "messages/config/numbered.hpp"
#include "messages/config/secret_reference.hpp"
#include "messages/config/virtual_ip.hpp"
#include "messages/types/text.hpp"

#include <algorithm>
#include <array>
#include <charconv>
#include <sstream>

namespace troupe::conf::claims {

namespace of_resources {

enum class form : std::uint8_t { text, address, disk, filesystem, disk_list, volume_group, fsid };

struct known_parameter {
  std::string_view agent, parameter;
  std::string_view noun; // rows with the same noun name the same kind of thing
  reach within = reach::cluster;
  form is = form::text;
  std::array<std::string_view, 3> qualifiers{}; // another value in one of these makes it another thing
};

constexpr auto local = reach::node;
constexpr known_parameter known_parameters[] = {
    {"IPaddr", "ip", "address", reach::cluster, form::address},
    {"IPaddr2", "ip", "address", reach::cluster, form::address},
    {"IPv6addr", "ipv6addr", "address", reach::cluster, form::address},
    {"VIPArip", "ip", "address", reach::cluster, form::address},
    {"Filesystem", "device", "disk", reach::group, form::filesystem},
    {"Filesystem", "directory", "mount point", local},
    {"crypt", "encrypted_dev", "disk", reach::group, form::disk},
    {"crypt", "crypt_dev", "encrypted volume", local},
    {"iSCSILogicalUnit", "path", "disk", reach::group, form::disk},
    {"iSCSILogicalUnit", "lun", "LUN", reach::cluster, form::text, {"target_iqn"}},
    {"iSCSITarget", "iqn", "iSCSI target"},
    {"nvmet-namespace", "backing_path", "disk", reach::group, form::disk},
    {"nvmet-namespace", "namespace_id", "NVMe namespace", reach::cluster, form::text, {"nqn"}},
    {"LVM", "volgrpname", "volume group", reach::group},
    {"LVM-activate", "vgname", "volume group", reach::group, form::volume_group},
    {"Raid1", "raiddev", "RAID array", reach::cluster, form::disk_list},
    {"mdraid", "md_dev", "RAID array", reach::cluster, form::disk},
    {"ZFS", "pool", "ZFS pool"},
    {"exportfs", "fsid", "NFS fsid", local, form::fsid, {"clientspec"}},
    {"drbd", "drbd_resource", "DRBD resource", local},
    {"VirtualDomain", "config", "virtual machine"},
    {"Xen", "xmfile", "virtual machine"},
    {"lxc", "container", "LXC container"},
    {"docker", "name", "Docker container", local},
    {"podman", "name", "Podman container", local},
    {"pgsql", "pgdata", "data directory", local},
    {"pgsqlms", "pgdata", "data directory", local},
    {"mysql", "datadir", "data directory", local},
    {"mariadb", "datadir", "data directory", local},
    {"galera", "datadir", "data directory", local},
    {"apache", "configfile", "configuration file", local},
    {"nginx", "configfile", "configuration file", local},
    {"redis", "config", "configuration file", local},
    // These agents also mark parameters as unique that two resources may well share.
    {"Route", "destination", "route", local, form::text, {"table", "device", "family"}},
    {"dhcpd", "config", "configuration file", local},
    {"named", "named_config", "configuration file", local},
    {"slapd", "config", "configuration file", local},
    {"Pure-FTPd", "conffile", "configuration file", local},
    {"pound", "config", "configuration file", local},
    {"varnish", "config", "configuration file", local},
    {"tomcat", "catalina_base", "Tomcat instance", local},
    {"jboss", "resource_name", "JBoss instance", local},
    {"oralsnr", "sid", "Oracle listener", local, form::text, {"listener"}},
    {"SAPDatabase", "SID", "SAP database", reach::cluster, form::text, {"DBINSTANCE"}},
    {"SAPInstance", "InstanceName", "SAP instance"},
    {"smb-share", "share", "SMB share", local},
    {"ipsec", "tunnel", "IPsec tunnel"},
    {"ovsmonitor", "bridge", "bridge monitor", local, form::text, {"bond"}},
    {"iscsi", "target", "iSCSI session", local, form::text, {"portal"}},
    {"dnsupdate", "hostname", "DNS name", reach::cluster, form::text, {"type", "server"}},
};

constexpr known_parameter builtin_address{"address", "ip", "address", reach::cluster, form::address};

// Several nodes may mount these at once, or their `device` is not a disk.
constexpr std::string_view shareable_filesystems[] = {
    "nfs",  "nfs4", "efs",   "aznfs", "cifs",  "smbfs",   "smb3",      "glusterfs", "ceph",     "lustre", "gfs2",
    "cvfs", "gpfs", "ocfs2", "none",  "tmpfs", "overlay", "overlayfs", "rozofs",    "virtiofs", "9p"};

constexpr std::string_view cluster_filesystems[] = {"gfs2", "ocfs2"}; // those of them that are on a disk
// These replay their journal even when they are mounted read-only.
constexpr std::string_view journaling_filesystems[] = {"ext3", "ext4", "ext4dev", "jfs", "reiser4", "reiserfs", "xfs"};
constexpr std::string_view true_words[] = {"1", "true", "yes", "on", "ja"};
// Each node gives these names to its disks by itself.
constexpr std::string_view kernel_disk_names[] = {"/dev/sd", "/dev/vd", "/dev/xvd", "/dev/nvme", "/dev/md"};

bool is_in_table(const config::agent_ref& agent) {
  return std::ranges::count(known_parameters, agent.type, &known_parameter::agent) > 0;
}

std::string value_of(const config::resource& r, std::string_view parameter) {
  auto found = r.params.find(std::string(parameter));
  return found == r.params.end() ? std::string() : std::string(trimmed(found->second));
}

bool is_shared(const config::resource& r, std::string_view parameter) {
  return std::ranges::count(r.shared, parameter) > 0;
}

// The instances of a numbered clone have the same parameters, so the first one stands for all.
bool is_repetition(const config::resource& r) {
  return r.numbered && r.numbered->number > 0;
}

claim claim_of(const config::resource& r, const std::string& parameter, std::string id, std::string thing,
               reach within) {
  auto name = config::written_name(r);
  return {std::move(id), std::move(thing), party{party::kind::resource, name, {}, parameter},
          key_path{"resource", name, "params", parameter}, within};
}

bool has_mount_option(const config::resource& r, const std::string& option) {
  return ("," + value_of(r, "options") + ",").find("," + option + ",") != std::string::npos;
}

bool mounts_exclusively(const config::resource& r) {
  bool binds = has_mount_option(r, "bind") || has_mount_option(r, "rbind");
  bool is_remote = value_of(r, "device").find(":/") != std::string::npos;
  return !binds && !is_remote && std::ranges::count(shareable_filesystems, value_of(r, "fstype")) == 0;
}

// As the agent Filesystem decides it, for a disk that is mounted exclusively.
bool may_be_cloned(const config::resource& r) {
  if (std::ranges::count(true_words, lower_case(value_of(r, "force_clones"))) > 0) return true;
  return has_mount_option(r, "ro") && std::ranges::count(journaling_filesystems, value_of(r, "fstype")) == 0;
}

std::string address_in(const config::resource& r, const std::string& value) {
  auto address = spelling::host_and_port(value).host;
  const auto nic = value_of(r, config::is_address(r) ? "interface" : "nic");
  if (address.starts_with("fe80:") && !nic.empty()) address += "%" + nic;
  if (auto space = value_of(r, "network_namespace"); !space.empty()) address += " in namespace " + space;
  return address;
}

// In the claims below, `id` has neither its noun nor its qualifiers yet.
claim named(std::string name) {
  claim out;
  out.id = std::move(name);
  return out;
}

claim disk_named(const std::string& value) {
  auto out = named(spelling::block_device(value));
  out.may_be_local = std::ranges::any_of(kernel_disk_names, [&](auto prefix) { return out.id.starts_with(prefix); });
  return out;
}

std::vector<claim> mounted_disk(const config::resource& r, const std::string& value, const overlap& where) {
  auto out = disk_named(value);
  if (mounts_exclusively(r))
    out.instances_conflict = where.is_clone(config::written_name(r)) && !may_be_cloned(r);
  else if (std::ranges::count(cluster_filesystems, value_of(r, "fstype")) > 0)
    out.shared_as = value_of(r, "fstype");
  else
    return {};
  return {out};
}

// lvmlockd locks each volume. In the other modes, one node owns the whole group.
claim volume_group(const config::resource& r, const std::string& value) {
  auto out = named(value);
  out.part = value_of(r, "lvname");
  out.parts_need_one_node = value_of(r, "vg_access_mode") != "lvmlockd" && value_of(r, "vg_access_mode") != "clvmd";
  if (!out.parts_need_one_node && value_of(r, "activation_mode") == "shared") out.shared_as = "shared";
  return out;
}

// The agent numbers several directories consecutively. One directory can be exported twice.
std::vector<claim> export_ids(const config::resource& r, const std::string& value) {
  const auto text = value == "root" ? "0" : value;
  std::uint64_t next = 0;
  const auto parsed = std::from_chars(text.data(), text.data() + text.size(), next);
  const bool is_number = parsed.ec == std::errc{} && parsed.ptr == text.data() + text.size();
  std::vector<claim> out;
  std::istringstream directories(value_of(r, "directory"));
  for (std::string directory; directories >> directory;) {
    out.push_back(named(is_number ? std::to_string(next++) : lower_case(text)));
    out.back().shared_as = spelling::any_value(directory);
  }
  return out;
}

std::vector<claim> things_in(const config::resource& r, const known_parameter& p, const std::string& value,
                             const overlap& where) {
  switch (p.is) {
  case form::text: return {named(value.starts_with('/') ? spelling::any_value(value) : value)};
  case form::address: return {named(address_in(r, value))};
  case form::disk: return {disk_named(value)};
  case form::filesystem: return mounted_disk(r, value, where);
  case form::volume_group: return {volume_group(r, value)};
  case form::fsid: return export_ids(r, value);
  case form::disk_list: break;
  }
  std::vector<claim> out;
  std::istringstream words(value);
  for (std::string word; words >> word;) out.push_back(disk_named(word));
  return out;
}

void add_known(std::vector<claim>& out, const config::resource& r, const known_parameter& p, const overlap& where) {
  auto value = value_of(r, p.parameter);
  if (value.empty() || is_shared(r, p.parameter) || !config::secret_in(value).empty()) return;
  for (auto& each : things_in(r, p, value, where)) {
    each.id = each.thing = std::string(p.noun) + " " + each.id;
    for (auto qualifier : p.qualifiers)
      if (!qualifier.empty()) each.id += "\n" + value_of(r, qualifier);
    each.by = {party::kind::resource, config::written_name(r), {}, std::string(p.parameter)};
    each.key = {"resource", each.by.name, "params", each.by.parameter};
    each.within = p.within;
    out.push_back(std::move(each));
  }
}

// A file belongs to one node. Any other value may name something that all nodes reach.
void add_marked(std::vector<claim>& out, const config::resource& r, const agent_traits::parameter_set& names) {
  std::string id = r.agent.provider + ":" + r.agent.type, thing, first;
  bool only_files = true;
  for (const auto& name : names) {
    if (is_shared(r, name)) return;
    auto value = spelling::any_value(value_of(r, name));
    if (value.starts_with("/dev/")) value = spelling::block_device(value);
    id += "\n" + name + "=" + value;
    if (value.empty()) continue;
    only_files = only_files && value.starts_with('/') && !value.starts_with("/dev/");
    thing += (first.empty() ? "value of `" : " and `") + name + "`";
    if (first.empty()) first = name;
  }
  if (!first.empty()) out.push_back(claim_of(r, first, id, thing, only_files ? reach::node : reach::cluster));
}

// systemd runs an init script as the service of the same name.
void add_unit(std::vector<claim>& out, const config::resource& r) {
  constexpr std::string_view suffix = ".service";
  auto unit = r.agent.type;
  if (unit.empty() || is_shared(r, "agent")) return;
  if (unit.ends_with(suffix)) unit.resize(unit.size() - suffix.size());
  out.push_back(claim_of(r, "agent", "unit " + unit, "unit " + unit, reach::node));
  out.back().key = {"resource", config::written_name(r), "agent"};
}

bool is_unchanged(const config::resource& r, const config::cluster* active) {
  if (active == nullptr) return false;
  auto before = std::ranges::lower_bound(active->resources, r.name, {}, &config::resource::name);
  return before != active->resources.end() && before->name == r.name && config::is_same_service(*before, r) &&
         before->shared == r.shared;
}

} // namespace of_resources

claim address_claim(const std::string& address, party by, key_path key) {
  auto thing = "address " + spelling::host_and_port(address).host;
  return {thing, thing, std::move(by), std::move(key)};
}

void add_resource_claims(std::vector<claim>& out, const config::cluster& c, const agent_traits& traits) {
  const overlap where(c);
  for (const auto& r : c.resources) {
    if (of_resources::is_repetition(r)) continue;
    if (config::is_address(r)) {
      of_resources::add_known(out, r, of_resources::builtin_address, where);
    } else if (r.agent.standard != "ocf") {
      of_resources::add_unit(out, r);
    } else if (of_resources::is_in_table(r.agent)) {
      for (const auto& p : of_resources::known_parameters)
        if (p.agent == r.agent.type) of_resources::add_known(out, r, p, where);
    } else if (auto marked = traits.unique.find(r.agent); marked != traits.unique.end()) {
      for (const auto& names : marked->second) of_resources::add_marked(out, r, names);
    }
  }
}

std::set<config::agent_ref> resource_agents_to_ask(const config::cluster& c, const config::cluster* active) {
  std::set<config::agent_ref> changed, out;
  for (const auto& r : c.resources)
    if (r.agent.standard == "ocf" && !of_resources::is_unchanged(r, active)) changed.insert(r.agent);
  std::erase_if(changed, of_resources::is_in_table);
  std::map<std::string, bool> seen; // whether a changed resource has that value
  for (const auto& r : c.resources) {
    if (of_resources::is_repetition(r) || !changed.contains(r.agent) || out.contains(r.agent)) continue;
    std::vector<claim> values;
    for (const auto& [name, value] : r.params) of_resources::add_marked(values, r, {name});
    bool is_changed = !of_resources::is_unchanged(r, active);
    for (auto& each : values)
      if (auto [at, fresh] = seen.emplace(std::move(each.id), is_changed); !fresh && (is_changed || at->second))
        out.insert(r.agent);
  }
  return out;
}

} // namespace troupe::conf::claims

namespace troupe::conf {

bool has_identifying_parameters(const config::agent_ref& agent, const agent_traits& traits) {
  return claims::of_resources::is_in_table(agent) || traits.unique.contains(agent);
}

std::string_view address_parameter(const config::agent_ref& agent) {
  for (const auto& p : claims::of_resources::known_parameters)
    if (p.agent == agent.type && p.is == claims::of_resources::form::address) return p.parameter;
  return {};
}

} // namespace troupe::conf
