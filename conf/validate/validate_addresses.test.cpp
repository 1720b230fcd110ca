#include "conf/cluster/cluster_file.hpp"
#include "conf/cluster/cluster_text.hpp"
#include "conf/cluster/difference.hpp"
#include "conf/conflicts/conflicts.hpp"
#include "conf/secrets.hpp"
#include "messages/config/virtual_ip.hpp"

#include <doctest/doctest.h>

namespace troupe::conf::validate_addresses_test {

using namespace std::chrono_literals;
using cluster_text::dummy;

std::string address(const std::string& more = {}, const std::string& params = "ip = '10.0.0.200/24'",
                    const std::string& name = "vip") {
  return "[resource." + name + "]\nagent = 'troupe:address'\nparams = { " + params + " }\n" + more + "\n";
}

// The keys of all errors and warnings. The cluster has no fence device.
std::string reported(const std::string& sections, const std::string& nodes = cluster_text::nodes) {
  diagnostics found;
  parse_cluster_file(sections + cluster_text::head + nodes, found);
  std::string out;
  for (const auto& d : found.sorted()) out += (out.empty() ? "" : " ") + d.found.key.text();
  return out;
}

config::cluster accepted(const std::string& sections) {
  diagnostics found;
  auto c = parse_cluster_file(cluster_text::with_rest(sections), found);
  REQUIRE_MESSAGE(c, found.text("f"));
  return *c;
}

TEST_CASE("an address gets a monitor, and takes one track or a list") {
  const auto plain = accepted(address("track = { tcp = '127.0.0.1:80' }")).resources.at(0);
  CHECK(config::is_address(plain));
  CHECK(plain.monitors == std::vector{config::monitor{1s, 20s, {}}});
  CHECK(plain.tracks == std::vector{config::track{"", "127.0.0.1:80", {}, "", 1s, 1s, 2, 2, 0}});
  const auto full = accepted(address("monitor.interval = '5s'\ntrack = [{ interface = 'eth1' }, { command = ['/bin/a'],"
                                     " interval = '2s', timeout = '3s', fall = 4, rise = 5, weight = -6 }]"))
                        .resources.at(0);
  CHECK(full.monitors == std::vector{config::monitor{5s, 20s, {}}});
  CHECK(full.tracks.at(0).interface == "eth1");
  CHECK(full.tracks.at(1) == config::track{"", "", {"/bin/a"}, "", 2s, 3s, 4, 5, -6});
}

TEST_CASE("an address must be a free address for a host") {
  for (const std::string ip : {"10.0.0.200", "10.0.0.0/31", "10.0.0.255/32", "10.0.0.255/23", "10.0.1.0/23",
                               "169.254.1.1/16", "fd00::200/64", "fd00::/127", "fd00::ff/120"})
    CHECK_MESSAGE(reported(address("", "ip = '" + ip + "'")) == "", ip);
  for (const std::string ip :
       {"", "vip.example.com", "10.0.0.200/33", "10.0.0.200/", "0.0.0.0", "::", "127.0.0.2/8", "::1", "224.0.0.18",
        "239.1.1.1/24", "ff02::1", "10.0.0.0/24", "10.0.0.255/24", "10.0.0.7/30", "255.255.255.255", "fd00::/64",
        "::ffff:10.0.0.9", "fe80::1/64", "10.0.0.2/24"})
    CHECK_MESSAGE(reported(address("", "ip = '" + ip + "'")) == "resource.vip.params.ip", ip);
  CHECK(reported(address("", "ip = 'fe80::1/64', interface = 'eth0.20'")) == "");
  CHECK(reported(address("", "ip = 'FD00::0:9'", "a") + address("shared = ['ip']", "ip = 'fd00::9/64'")) ==
        "resource.vip.params.ip");
}

TEST_CASE("an address has two parameters, and neither is a secret") {
  CHECK(reported(address("", "")) == "resource.vip.params");
  CHECK(reported(address("", "ip = { secret = 's' }")) == "resource.vip.params.ip");
  CHECK(reported(address("", "ip = '10.0.0.9', nic = 'eth0'")) == "resource.vip.params.nic");
  for (const std::string name : {"''", "'eth0:1'", "'a b'", "'..'", "'sixteen-letters-'", "{ secret = 's' }"})
    CHECK_MESSAGE(reported(address("", "ip = '10.0.0.9', interface = " + name)) == "resource.vip.params.interface",
                  name);
  CHECK(reported(address() + "[resource.a]\nagent = 'troupe:adress'\nmonitor.interval = '1s'\nclone = {}\n") ==
        "resource.a.agent");
}

TEST_CASE("an address runs once, and has tracks instead of a check") {
  CHECK(reported(address("clone = {}")) == "resource.vip.clone");
  CHECK(reported(address("clone = { numbered = true, max = 2 }")) == "resource.vip.clone resource.vip.clone.numbered");
  CHECK(reported(address("promotable = {}")) == "resource.vip.promotable");
  CHECK(reported(address("migrate = {}")) == "resource.vip.migrate");
  CHECK(reported(address("accepts = ['power', 'reboot', 'storage']")).starts_with("resource.vip.accepts"));
  CHECK(reported(address() + "[group.g]\nmembers = ['vip']\nclone = {}\n") == "resource.vip.agent");
  CHECK(reported(address("check.tcp = 'a:1'")) == "resource.vip.check");
  CHECK(reported(address() + dummy("a", "clone = {}\ntrack.tcp = 'a:1'\n")) == "resource.a.track");
  CHECK(reported(address("track = {}")) == "resource.vip.track");
  CHECK(reported(address("track = [{ tcp = 'a:1' }, { tcp = 'a:1', interface = 'e' }]")) == "resource.vip.track[1]");
  CHECK(reported(address("track.http = 'http://u:p@a/'")) == "resource.vip.track.http");
  CHECK(reported(address("track.tcp = '80'")) == "resource.vip.track.tcp");
  CHECK(reported(address("track.command = ['pgrep']")) == "resource.vip.track.command");
  CHECK(reported(address("track.interface = 'a/b'")) == "resource.vip.track.interface");
}

TEST_CASE("the number of addresses is limited") {
  std::string all;
  for (std::size_t i = 1; i <= config::max_virtual_ips; ++i)
    all += address("", "ip = 'fd00::" + std::to_string(i) + "'", "a" + std::to_string(i));
  CHECK(reported(all) == "");
  CHECK(reported(all + address()) == "resource.vip.agent");
}

TEST_CASE("addresses and clones on all nodes need no fencing, but two nodes need a third vote") {
  CHECK(reported(address() + dummy("a", "clone = {}\n") + dummy("b", "clone.max = 3\n") + dummy("c") +
                 "[group.g]\nmembers = ['c']\nclone = {}\n") == "");
  for (const std::string more :
       {"", "clone.max = 2\n", "clone.notify = true\n", "promotable = {}\n", "clone = { numbered = true, max = 3 }\n"})
    CHECK_MESSAGE(reported(address() + dummy("a", more)) == "fence", more);
  const auto with_clone = address() + dummy("a", "clone = {}\n");
  CHECK(reported(with_clone + "[[order]]\nfirst = 'vip'\nthen = 'a'\n") == "fence");
  CHECK(reported(with_clone + "[[order]]\nfirst = 'a'\nthen = 'vip'\n") == "");
  const auto pair = cluster_text::nodes.substr(0, cluster_text::nodes.find("[node.n3]"));
  CHECK(reported(address(), pair) == "fence node");
  CHECK(reported(address(), cluster_text::nodes + "witness = true\n") == "");
  CHECK(reported(address() + "[fence.f]\nagent = 'fence_x'\ntargets = ['n1', 'n2']\n", pair) == "");
}

TEST_CASE("a changed track restarts nothing, and its passwords are masked") {
  const auto tracked = accepted(address("track.command = ['/bin/a', '--password', 'hunter2']"));
  CHECK_FALSE(difference(accepted(address()), tracked).at(0).restarts);
  CHECK(difference(accepted(address("", "ip = '10.0.0.201/24'")), tracked).at(0).restarts);
  CHECK(without_secrets(tracked).resources.at(0).tracks.at(0).command.at(2) == mask);
}

TEST_CASE("an address conflicts with an IPaddr2 of the same IP, and not with another address") {
  const auto other = [](const std::string& ip) {
    return "[resource.old]\nagent = 'ocf:heartbeat:IPaddr2'\nparams.ip = '" + ip + "'\n";
  };
  CHECK(find_conflicts(accepted(address() + other("10.0.0.200")), {}).size() == 1);
  CHECK(find_conflicts(accepted(address() + other("10.0.0.201") + address("", "ip = '10.0.0.9'", "b")), {}).empty());
}

TEST_CASE("pair-failover is refused where a stand-in would break a rule") {
  const auto vip = address("pair-failover = true");
  const auto second = [](const std::string& more) { return address(more, "ip = '10.0.0.201/24'", "vip2"); };
  const std::string db = "[resource.db]\nagent = 'systemd:db'\nmonitor.interval = '5s'\n";
  const std::string group = "[group.g]\nmembers = ['vip', 'vip2']\n", key = "resource.vip.pair-failover";
  const auto is_refused = [&](const std::string& text) { return reported(text).find(key) != std::string::npos; };
  CHECK(reported(vip + second("pair-failover = true") + group).empty());
  CHECK(reported(vip + second("")).empty());
  CHECK_FALSE(is_refused(vip + db + "[[colocation]]\nresource = 'vip'\nwith = 'db'\nscore = 10\n"));
  CHECK(is_refused(vip + second("") + group));
  CHECK(is_refused(vip + db + "[group.g]\nmembers = ['vip', 'db']\n"));
  CHECK(is_refused(vip + db + "[[order]]\nfirst = 'vip'\nthen = 'db'\n"));
  CHECK(is_refused(vip + db + "[[order]]\nfirst = 'db'\nthen = 'vip'\n"));
  CHECK(is_refused(vip + db + "[[colocation]]\nresource = 'db'\nwith = 'vip'\n"));
  CHECK(is_refused(vip + db + "[[colocation]]\nresource = 'db'\nwith = 'vip'\nscore = '-infinity'\n"));
  CHECK(reported(vip + second("pair-failover = true\nignore-arp = true") + group) == "resource.vip2.ignore-arp");
  CHECK(reported(address("ignore-arp = true")) == "resource.vip.ignore-arp");
  CHECK(reported(db + "pair-failover = true\n").find("resource.db.pair-failover") != std::string::npos);
}

} // namespace troupe::conf::validate_addresses_test
