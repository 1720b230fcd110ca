#include "conf/conflicts/conflicts.hpp"

#include "conf/check.hpp"
#include "conf/cluster/cluster_text.hpp"
#include "conf/file.hpp"

#include <doctest/doctest.h>

#include <filesystem>

namespace troupe::conf::conflicts_test {

using text = std::string;

config::cluster cluster_with(const text& sections) {
  auto read = check_text(sections + cluster_text::head + cluster_text::nodes, file_kind::cluster);
  REQUIRE_MESSAGE(read.cluster, read.found.text("f"));
  return *read.cluster;
}

text keys_in(const std::vector<conflict>& conflicts) {
  text out;
  for (const auto& f : findings_of(conflicts))
    out += (out.empty() ? "" : " ") + text(f.level == severity::error ? "" : "stored:") + f.key.text();
  return out;
}

text conflicts_in(const text& sections, const agent_traits& traits = {}) {
  return keys_in(find_conflicts(cluster_with(sections), traits));
}

text resource(const text& name, const text& agent, const text& params, const text& more = {}) {
  auto full = agent.find(':') == text::npos ? "ocf:heartbeat:" + agent : agent;
  return "[resource." + name + "]\nagent = '" + full + "'\nparams = {" + params + "}\n" + more + "\n";
}

text vip(const text& name, const text& ip, const text& more = {}) {
  return resource(name, "IPaddr2", "ip = '" + ip + "'", more);
}

text mount(const text& name, const text& device, const text& type = "ext4", const text& more = {}) {
  return resource(name, "Filesystem",
                  "device = '" + device + "', fstype = '" + type + "', directory = '/" + name + "'" + more);
}

text device(const text& node, const text& agent, const text& params, const text& more = {}) {
  return "[fence.f-" + node + "]\nagent = 'fence_" + agent + "'\ntargets = ['" + node + "']\nparams = {" + params +
         "}\n" + more + "\n";
}

text ban(const text& name, const text& node) {
  return "[[location]]\nresource = '" + name + "'\nnode = '" + node + "'\nscore = '-infinity'\n";
}

TEST_CASE("conflicts: one BMC for two nodes, however it is spelled") {
  const auto first = device("n1", "ipmilan", "ip = '192.0.2.1', username = 'a'");
  for (const char* params : {"ip = '192.0.2.1', username = 'b'", "ip = '192.0.2.1', ipport = 623",
                             "ip = ' ::FFFF:192.0.2.1'", "ip = '192.0.2.1', plug = '2'"})
    CHECK_MESSAGE(conflicts_in(first + device("n2", "ipmilan", params)) == "fence.f-n2.params.ip", text(params));
  CHECK(conflicts_in(first + device("n2", "idrac", "ipaddr = '192.0.2.1'")) == "fence.f-n2.params.ipaddr");
  CHECK(conflicts_in(first + device("n2", "redfish", "ip = '192.0.2.1:443'")) == "fence.f-n2.params.ip");
  CHECK(conflicts_in(first + device("n2", "ipmilan", "port_as_ip = 1", "plugs = { n2 = '192.0.2.1' }")) ==
        "fence.f-n2.plugs.n2");
  CHECK(conflicts_in(device("n1", "ilo4", "ip = 'BMC.example.'") + device("n2", "ilo4", "ip = 'bmc.example'")) ==
        "fence.f-n2.params.ip");
  CHECK(conflicts_in("[fence.f]\nagent = 'fence_ipmilan'\ntargets = ['n1', 'n2', 'n3']\nparams = { ip = 'h' }\n") ==
        "fence.f.targets");

  for (const char* params :
       {"ip = '192.0.2.2'", "ip = '192.0.2.1', ipport = 6231", "ip = '192.0.2.1', target = '0x82'"})
    CHECK_MESSAGE(conflicts_in(first + device("n2", "ipmilan", params)).empty(), text(params));
  CHECK(conflicts_in(first + device("n2", "ipmilan", "ip = '192.0.2.1'", "shared-plugs = true")).empty());

  const auto unknown = device("n1", "x", "ip = 'h'") + device("n2", "x", "ip = 'h'");
  CHECK(conflicts_in(unknown).empty());
  CHECK(conflicts_in(unknown, {{}, {"fence_x"}}) == "fence.f-n2.params.ip");
  CHECK(agents_to_ask(cluster_with(unknown), nullptr).fence == std::set<text>{"fence_x"});
}

TEST_CASE("conflicts: one plug for two nodes") {
  auto pdu = [](const text& plugs) {
    return "[fence.f]\nagent = 'fence_apc'\ntargets = ['n1', 'n2']\nparams = { ip = 'h' }\nplugs = {" + plugs + "}\n";
  };
  CHECK(conflicts_in(pdu("n1 = '1,2', n2 = '3,4'")).empty());
  CHECK(conflicts_in(pdu("n1 = '1,2', n2 = '3, 02'")) == "fence.f.plugs.n2");
  CHECK(conflicts_in(pdu("n2 = 'N1'")) == "fence.f.plugs.n2");

  const auto first = device("n1", "apc", "ip = 'h', plug = 1");
  CHECK(conflicts_in(first + device("n2", "apc_snmp", "ipaddr = 'h', port = 1")) == "fence.f-n2.params.port");
  for (const char* params : {"ip = 'h', plug = 2", "ip = 'g', plug = 1", "ip = 'h', plug = 1, switch = 2", "ip = 'h'"})
    CHECK_MESSAGE(conflicts_in(first + device("n2", "apc", params)).empty(), text(params));

  const auto cloud = device("n1", "gce", "zone = 'a', plug = 'vm'");
  CHECK(conflicts_in(cloud + device("n2", "gce", "zone = 'a', plug = 'vm', delay = 5")) == "fence.f-n2.params.plug");
  CHECK(conflicts_in(cloud + device("n2", "gce", "zone = 'b', plug = 'vm'")).empty());
}

TEST_CASE("conflicts: one address in two resources, or in a resource and a machine") {
  CHECK(conflicts_in(vip("a", "10.0.0.10") + vip("b", "10.0.0.10/24", "target = 'stopped'")) == "resource.b.params.ip");
  CHECK(conflicts_in(vip("a", "fd00::a") + resource("b", "IPv6addr", "ipv6addr = 'FD00:0::000A'")) ==
        "resource.b.params.ipv6addr");
  CHECK(conflicts_in(vip("a", "10.0.0.2")) == "resource.a.params.ip");
  CHECK(conflicts_in(vip("a", "10.0.9.1") + device("n1", "ipmilan", "ip = '10.0.9.1'")) == "resource.a.params.ip");

  CHECK(conflicts_in(vip("a", "10.0.0.10", "clone = { max = 2, numbered = true }")).empty());
  CHECK(conflicts_in(vip("a", "10.0.0.10") + vip("b", "10.0.0.10", "shared = ['ip']")).empty());
  CHECK(conflicts_in(vip("a", "10.0.0.10") + resource("b", "IPaddr2", "ip = '10.0.0.10', network_namespace = 'x'"))
            .empty());
  CHECK(conflicts_in(resource("a", "IPaddr2", "ip = 'fe80::1', nic = 'eth0'") +
                     resource("b", "IPaddr2", "ip = 'fe80::1', nic = 'eth1'"))
            .empty());
}

TEST_CASE("conflicts: one disk in two resources") {
  for (auto [a, b] : {std::pair{"/dev/sdb1", "/dev//sdb1/"},
                      {"/dev/my-vg/lv", "/dev/mapper/my--vg-lv"},
                      {"UUID=AB12", "/dev/disk/by-uuid/ab12"},
                      {"-L data", "LABEL=data"}})
    CHECK(conflicts_in(mount("a", a) + mount("b", b)) == "resource.b.params.device");
  CHECK(conflicts_in(mount("a", "/dev/sdb", "gfs2") + mount("b", "/dev/sdb", "gfs2")).empty());
  CHECK(conflicts_in(mount("a", "nas:/x", "nfs") + mount("b", "nas:/x", "nfs")).empty());
  CHECK(conflicts_in(mount("a", "/srv") + mount("b", "/srv", "ext4", ", options = 'ro,bind'")).empty());
  CHECK(conflicts_in(mount("a", "/dev/sdb") + mount("b", "/dev/sdb") + "[group.g]\nmembers = ['a', 'b']\n").empty());

  auto volumes = [](const text& mode) {
    auto params = "vgname = 'vg', vg_access_mode = '" + mode + "', lvname = ";
    return resource("a", "LVM-activate", params + "'a'") + resource("b", "LVM-activate", params + "'b'");
  };
  CHECK(conflicts_in(volumes("system_id")) == "resource.b.params.vgname");
  CHECK(conflicts_in(volumes("lvmlockd")).empty());
}

TEST_CASE("conflicts: resources that never meet may share what is local to a node, but not an address") {
  const auto apart = ban("a", "n1") + ban("b", "n2") + ban("b", "n3");
  const auto units = resource("a", "systemd:nginx", "") + resource("b", "systemd:nginx.service", "");
  CHECK(conflicts_in(units + ban("a", "n1")) == "resource.b.agent");
  CHECK(conflicts_in(units + apart).empty());
  CHECK(conflicts_in(vip("a", "10.0.0.10") + vip("b", "10.0.0.10") + apart) == "resource.b.params.ip");
}

TEST_CASE("conflicts: parameters that an agent marks as unique") {
  const config::agent_ref agent{"ocf", "heartbeat", "x"};
  const agent_traits traits{{{agent, {{"name"}, {"host", "port"}}}}, {}};
  const auto first = resource("a", "x", "name = 'hunter2', host = 'h', port = 1");
  const auto copy = cluster_with(first + resource("b", "x", "name = 'hunter2'"));
  CHECK(keys_in(find_conflicts(copy, traits)) == "resource.b.params.name");
  CHECK(find_conflicts(copy, traits).at(0).what.find("hunter2") == text::npos);
  CHECK(conflicts_in(first + resource("b", "x", "host = 'h', port = 1"), traits) == "resource.b.params.host");
  CHECK(conflicts_in(first + resource("b", "x", "host = 'h', port = 2"), traits).empty());

  CHECK(agents_to_ask(copy, nullptr).resource == std::set{agent});
  CHECK(agents_to_ask(copy, &copy).empty());
  CHECK(agents_to_ask(cluster_with(first + resource("b", "x", "name = 'other'")), nullptr).empty());
}

TEST_CASE("conflicts: only a new conflict is an error, and it is reported at the new section") {
  const auto pair = vip("m", "10.0.0.10") + vip("n", "10.0.0.10");
  const auto active = cluster_with(pair);
  auto after = [&](const text& sections) { return keys_in(find_conflicts(cluster_with(sections), {}, &active)); };
  CHECK(after(pair + vip("a", "10.0.0.11")) == "stored:resource.n.params.ip");
  CHECK(after(pair + vip("a", "10.0.0.10")) == "stored:resource.n.params.ip resource.a.params.ip");

  auto allowed = active;
  allow(allowed, find_conflicts(active).at(0));
  CHECK(find_conflicts(allowed).empty());
  CHECK(keys_in(find_conflicts(active, {}, &allowed)) == "resource.n.params.ip");

  auto joined = allowed;
  joined.nodes.back().addresses.front().host = "10.0.0.10";
  CHECK(keys_in(find_conflicts(joined, {}, &allowed)) == "node.n3.addresses[0]");
}

TEST_CASE("conflicts: a stored conflict hides no new one, and removing one of its parties adds none") {
  const auto members = mount("a", "/dev/vg/x") + mount("b", "/dev/vg/x"), third = mount("c", "/dev/vg/x");
  const auto group = text("[group.g]\nmembers = ['a', 'b']\n");
  const auto active = cluster_with(members + third + group);
  auto after = [&](const text& sections) { return keys_in(find_conflicts(cluster_with(sections), {}, &active)); };
  CHECK(after(mount("b", "/dev/vg/x") + third) == "stored:resource.c.params.device");
  CHECK(after(members + third) == "resource.b.params.device stored:resource.c.params.device");
}

TEST_CASE("conflicts: the address and the disks of a fence device") {
  const auto pdu = device("n1", "apc", "ip = '10.0.9.1', plug = 1");
  CHECK(conflicts_in(vip("a", "10.0.9.1") + pdu) == "resource.a.params.ip");
  CHECK(conflicts_in(device("n1", "virsh", "ip = '10.0.0.2'")).empty());
  const text sbd = "[fence.s]\nagent = 'sbd'\ntargets = ['n1', 'n2', 'n3']\nparams.devices = '/dev/sdx;/dev/sdy'\n";
  CHECK(conflicts_in(mount("a", "/dev/sdy") + sbd) == "resource.a.params.device");
  CHECK(conflicts_in(mount("a", "/dev/sdz") + sbd).empty());
}

TEST_CASE("conflicts: only two different Redfish systems, or names of virtual machines, are two plugs") {
  auto redfish = [](const text& node, const text& number) {
    return device(node, "redfish", "ip = 'h', systems_uri = '/redfish/v1/Systems/" + number + "'");
  };
  CHECK(conflicts_in(device("n1", "ipmilan", "ip = 'h'") + redfish("n2", "1")) == "fence.f-n2.params.ip");
  CHECK(conflicts_in(redfish("n1", "1") + redfish("n2", "1/")) == "fence.f-n2.params.ip");
  CHECK(conflicts_in(redfish("n1", "1") + redfish("n2", "2")).empty());
  const auto first = device("n1", "virsh", "ip = 'h', plug = 'vm'");
  CHECK(conflicts_in(first + device("n2", "virsh", "ip = 'h', plug = 'VM'")).empty());
  CHECK(conflicts_in(first + device("n2", "virsh", "ip = 'h', plug = 'vm'")) == "fence.f-n2.params.plug");
}

TEST_CASE("conflicts: only a cluster filesystem is mounted on several nodes") {
  CHECK(conflicts_in(mount("a", "/dev/sdb") + mount("b", "/dev/sdb", "gfs2")) == "resource.b.params.device");
  CHECK(conflicts_in(mount("a", "/dev/sdb") + "clone = {}\n") == "resource.a.params.device");
  CHECK(conflicts_in(mount("a", "/dev/sdb", "xfs", ", options = 'ro'") + "[group.g]\nmembers = ['a']\nclone = {}\n") ==
        "resource.a.params.device");
  for (const auto& allowed : {mount("a", "/dev/sdb", "gfs2"), mount("a", "/dev/sdb", "ext4", ", force_clones = true"),
                              mount("a", "/dev/sr0", "iso9660", ", options = 'ro'")})
    CHECK_MESSAGE(conflicts_in(allowed + "clone = {}\n").empty(), allowed);
}

TEST_CASE("conflicts: resources that are pinned to one node each may use local disks of one name") {
  const auto pinned = ban("a", "n2") + ban("a", "n3") + ban("b", "n1");
  const auto local_disks = mount("a", "/dev/sdb") + mount("b", "/dev/sdb");
  CHECK(conflicts_in(local_disks + pinned + ban("b", "n3")).empty());
  CHECK(conflicts_in(local_disks + pinned) == "resource.b.params.device");
  CHECK(conflicts_in(mount("a", "UUID=1") + mount("b", "UUID=1") + pinned + ban("b", "n3")) ==
        "resource.b.params.device");
}

TEST_CASE("conflicts: volumes of one volume group") {
  auto volume = [](const text& name, const text& mode, const text& more) {
    return resource(name, "LVM-activate", "vgname = 'vg', vg_access_mode = '" + mode + "'" + more);
  };
  auto with = [](const text& name, const text& other) {
    return "[[colocation]]\nresource = '" + name + "'\nwith = '" + other + "'\n";
  };
  const text key = "resource.b.params.vgname", shared = ", activation_mode = 'shared'";
  CHECK(conflicts_in(volume("a", "lvmlockd", "") + volume("b", "lvmlockd", ", lvname = 'x'")) == key);
  CHECK(conflicts_in(volume("a", "lvmlockd", shared) + volume("b", "lvmlockd", ", lvname = 'x'")) == key);
  CHECK(conflicts_in(volume("a", "lvmlockd", shared) + volume("b", "lvmlockd", shared)).empty());

  const auto first = volume("a", "system_id", ", lvname = 'x'");
  const auto both = first + volume("b", "system_id", ", lvname = 'y'");
  CHECK(conflicts_in(both + with("b", "a")).empty());
  CHECK(conflicts_in(both + vip("c", "10.0.0.10") + with("a", "c") + with("b", "c")).empty());
  CHECK(conflicts_in(both + vip("c", "10.0.0.10") + with("c", "a") + with("c", "b")) == key);
  CHECK(conflicts_in(both + resource("c", "systemd:x", "", "clone = {}") + with("a", "c") + with("b", "c")) == key);
  CHECK(conflicts_in(first + volume("b", "system_id", ", lvname = 'x'") + with("b", "a")) == key);
}

TEST_CASE("conflicts: one fsid for two exported directories") {
  auto exported = [](const text& name, const text& directories, const text& fsid, const text& clients = "*") {
    return resource(name, "exportfs",
                    "directory = '" + directories + "', fsid = '" + fsid + "', clientspec = '" + clients + "'");
  };
  CHECK(conflicts_in(exported("a", "/a", "0") + exported("b", "/b", "root")) == "resource.b.params.fsid");
  CHECK(conflicts_in(exported("a", "/a /c", "1") + exported("b", "/b", "2")) == "resource.b.params.fsid");
  CHECK(conflicts_in(exported("a", "/a", "1") + exported("b", "/b", "2")).empty());
  CHECK(conflicts_in(exported("a", "/a", "1") + exported("b", "/a", "1", "10.0.0.0/8")).empty());
}

TEST_CASE("conflicts: an intended shared plug hits two nodes unless it is their last resort") {
  const auto own = device("n1", "ipmilan", "ip = 'a'") + device("n2", "ipmilan", "ip = 'b'");
  const text host = "[fence.host]\nagent = 'fence_ipmilan'\ntargets = ['n1', 'n2']\nparams = { ip = 'h' }\n";
  CHECK(plug_that_hits_two_nodes(cluster_with(own + host + "level = 2\n")).has_value());
  CHECK(plug_that_hits_two_nodes(cluster_with(host + "shared-plugs = true\n")).has_value());
  CHECK_FALSE(plug_that_hits_two_nodes(cluster_with(own + host + "level = 2\nshared-plugs = true\n")).has_value());
}

TEST_CASE("conflicts: no example has one") {
  for (const auto& e : std::filesystem::directory_iterator("conf/examples"))
    if (auto c = check_text(read_file(e.path(), max_file).value().text, std::nullopt).cluster)
      CHECK_MESSAGE(keys_in(find_conflicts(*c)) == "", e.path().string());
}

} // namespace troupe::conf::conflicts_test
