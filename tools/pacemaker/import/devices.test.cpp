// Fence devices of a CIB, and what becomes of them.
#include "messages/config/storage_fencing.hpp"
#include "tools/pacemaker/import/drafted.hpp"

namespace troupe::pacemaker::import_cib::import_test {

namespace {

// "a: n1=7 n2 @1"
std::string devices(const draft& d) {
  std::string out;
  for (auto& each : d.cluster.devices) {
    out += each.name.text + ":";
    for (auto& t : each.targets) out += " " + t.text + (each.plugs.contains(t) ? "=" + each.plugs.at(t) : "");
    out += " @" + std::to_string(each.level) + "\n";
  }
  return out;
}

// The same with these fencing levels: target (or another attribute), index, devices.
cib::contents with_levels(const std::string& resources, const std::string& levels) {
  auto parsed = cib::parse(
      R"(<cib><configuration><crm_config/><nodes><node id="1" uname="n1"><instance_attributes id="x">
      <nvpair id="y" name="rack" value="2"/></instance_attributes></node><node id="2" uname="n2"/></nodes><resources>)" +
      resources + "</resources><constraints/><fencing-topology>" + levels +
      "</fencing-topology></configuration><status/></cib>");
  REQUIRE(parsed);
  return std::move(*parsed);
}

std::string level(const std::string& target, int index, const std::string& of) {
  return "<fencing-level id=\"" + of + std::to_string(index) + "\" " + target + " index=\"" + std::to_string(index) +
         "\" devices=\"" + of + "\"/>";
}

} // namespace

TEST_CASE("agents of the older kind give way to those that do the same work") {
  using given = config::parameters;
  struct {
    const char* agent;
    given before;
    const char* now;
    given after;
    std::string targets; // "n1=plug n2"
    const char* differs;
  } const table[] = {
      {"external/ipmi",
       {{"hostname", "n1"}, {"ipaddr", "10.0.9.1"}, {"userid", "u"}, {"passwd", "x"}, {"interface", "lanplus"}},
       "fence_ipmilan",
       {{"ip", "10.0.9.1"}, {"username", "u"}, {"password", "x"}, {"lanplus", "1"}},
       "n1 ",
       ""},
      {"external/ipmi",
       {{"hostname", "n1"}, {"passwd", "/etc/pw"}, {"passwd_method", "file"}, {"interface", "open"}},
       "fence_ipmilan",
       {{"password_script", "cat /etc/pw"}},
       "n1 ",
       "p: parameter interface has no equivalent in fence_ipmilan"},
      {"ipmilan",
       {{"hostname", "n2"}, {"port", "623"}, {"auth", "straight"}, {"priv", "admin"}, {"login", "u"}},
       "fence_ipmilan",
       {{"ipport", "623"}, {"auth", "password"}, {"privlvl", "administrator"}, {"username", "u"}},
       "n2 ",
       ""},
      {"external/libvirt",
       {{"hostlist", "n1:vm1,n2"}, {"hypervisor_uri", "qemu+ssh://me@host:2222/system"}, {"reset_method", "reboot"}},
       "fence_virsh",
       {{"ip", "host"}, {"username", "me"}, {"ipport", "2222"}},
       "n1=vm1 n2 ",
       ""},
      {"external/libvirt",
       {{"hostlist", "n1"}, {"hypervisor_uri", "xen://host/"}},
       "fence_virsh",
       {{"ip", "host"}, {"username", "root"}},
       "n1 ",
       "p: fence_virsh replaces external/libvirt: it logs in with ssh and runs virsh, instead of connecting to "
       "xen://host/"},
      {"external/vcenter",
       {{"HOSTLIST", "n1=VM one;n2=VM2"},
        {"VI_SERVER", "10.0.9.2"},
        {"VI_CREDSTORE", "/etc/c.xml"},
        {"RESETPOWERON", "0"}},
       "fence_vmware_soap",
       {{"ip", "10.0.9.2"}, {"ssl", "1"}},
       "n1=VM one n2=VM2 ",
       "p: fence_vmware_soap replaces external/vcenter: add the credentials that VI_CREDSTORE=/etc/c.xml provided"},
      {"external/rackpdu",
       {{"hostlist", "AUTO"}, {"pduip", "10.0.9.3"}, {"community", "c"}},
       "fence_apc_snmp",
       {{"ip", "10.0.9.3"}, {"community", "c"}, {"snmp_version", "1"}},
       "n1 n2 ",
       ""},
      {"external/ec2",
       {{"tag", "Cluster"}, {"profile", "ha"}, {"unknown_are_stopped", "1"}},
       "fence_aws_tag",
       {{"tag", "Cluster"}, {"profile", "ha"}},
       "n1 n2 ",
       "p: parameter unknown_are_stopped has no equivalent in fence_aws_tag"},
      {"external/gcpstonith",
       {{"instance_name", "n2"}, {"gcloud_path", "/usr/bin/gcloud"}, {"logging", "yes"}},
       "fence_gce",
       {{"plug", "n2"}},
       "n2 ",
       ""},
  };
  for (auto& row : table) {
    CAPTURE(row.agent);
    auto d = drafted(cib_with(fence("p", row.agent, row.before)));
    REQUIRE(d.cluster.devices.size() == 1);
    auto& made = d.cluster.devices[0];
    CHECK(made.agent == row.now);
    CHECK(made.params == row.after);
    std::string targets, said;
    for (auto& n : made.targets) targets += n.text + (made.plugs.contains(n) ? "=" + made.plugs.at(n) : "") + " ";
    CHECK(targets == row.targets);
    for (auto& n : d.notes)
      if (n.differs) said += n.text;
    CHECK(said == row.differs);
  }
}

TEST_CASE("a device that nobody uses there is left out, and nothing is handled otherwise for it") {
  auto of = [](const std::string& options, const std::string& meta) {
    return cib_with("<clone id=\"c\">" + fence("f", "fence_apc", {{"ip", "10.0.9.1"}}, meta) + "</clone>" + dummy("a"),
                    R"(<rsc_location id="l" rsc="f" node="n1" score="-INFINITY"/>)", options);
  };
  const std::string stopped =
      R"(<meta_attributes id="m"><nvpair id="t" name="target-role" value="Stopped"/></meta_attributes>)";
  for (auto& from :
       {of(option("stonith-enabled", "false") + option("startup-fencing", "false"), ""), of("", stopped)}) {
    auto d = drafted(from);
    CHECK(notes(d).find("differs") == std::string::npos);
    CHECK(notes(d).find("f: ") != std::string::npos);
    CHECK(d.cluster.devices.empty());
    auto back = cib::cib_of(d.cluster, {}, &from); // where it is there, so that both can be compared
    REQUIRE(back.resources.size() == 2);
    CHECK(back.resources[0].id == "c");
    CHECK(back.resources[0].children.at(0).id == "f");
  }
}

TEST_CASE("what a device calls the nodes: several plugs, '=' and spaces, a machine of its own") {
  auto mapped = [](const std::string& map) {
    auto d = drafted(cib_with(fence("p", "fence_apc", {{"pcmk_host_map", map}})));
    return devices(d) + notes(d);
  };
  CHECK(mapped("n1:1;n2:2,3") == "p: n1=1 n2=2,3 @1\n");
  CHECK(mapped("n1=1 n2=2") == "p: n1=1 n2=2 @1\n");
  CHECK(mapped("n1:a\\ b; n2:b:2;") == "p: n1=a b n2=b:2 @1\n");
  CHECK(mapped("n1:1;n2;n3:4") == "p: n1=1 @1\n"
                                  "differs: pcmk_host_map: p: 'n2' is not a NODE:PLUG mapping; left out\n"
                                  "note: targets: p: there is no node n3; left out\n");
  auto listed = drafted(cib_with(fence("p", "fence_apc", {{"pcmk_host_list", "n1"}, {"pcmk_host_map", "n1:1;n2:2"}})));
  CHECK(devices(listed) == "p: n1=1 n2=2 @1\n"); // to be in the map is enough
  auto own =
      drafted(cib_with(fence("p", "fence_virsh", {{"pcmk_host_list", "n1"}, {"port", "srv1"}, {"ipaddr", "h"}})));
  CHECK(own.cluster.devices.at(0).params == config::parameters{{"ipaddr", "h"}, {"port", "srv1"}});
  auto each =
      drafted(cib_with(fence("p", "fence_gce", {{"port", "n1"}}) + fence("q", "fence_xvm", {{"domain", "n2"}})));
  CHECK(devices(each) == "p: n1 @1\nq: n2 @1\n");
  auto one_for_both = drafted(cib_with(fence("p", "fence_virsh", {{"pcmk_host_list", "n1 n2"}, {"port", "srv1"}})));
  CHECK(one_for_both.cluster.devices.at(0).params.empty());
  CHECK(notes(one_for_both) == "differs: port: p: port=srv1 names one machine, but the device has 2 targets; left "
                               "out: set `plugs` instead\n");
}

TEST_CASE("a device's times, tries and actions") {
  using namespace std::chrono_literals;
  auto device = [](const std::map<std::string, std::string>& given, const std::string& options = {}) {
    return drafted(cib_with(fence("p", "fence_apc", given), {}, options)).cluster.devices.at(0);
  };
  auto d = device({});
  CHECK((d.timeout == 60s && d.budget == 60s && d.retries == 2 && d.reboot));
  d = device({}, option("stonith-timeout", "600s"));
  CHECK((d.timeout == 600s && d.budget == 600s));
  CHECK(device({}, option("fencing-timeout", "5min")).timeout == 300s);
  d = device({{"pcmk_reboot_timeout", "900"}, {"pcmk_off_retries", "5"}, {"pcmk_reboot_action", "off"}},
             option("stonith-timeout", "60s"));
  CHECK((d.timeout == 900s && d.retries == 4 && !d.reboot));
  CHECK(device({{"pcmk_off_timeout", "4s"}, {"pcmk_monitor_timeout", "30s"}}).timeout == 30s);
  CHECK(device({{"pcmk_status_timeout", "30s"}}).timeout == 60s);
  CHECK_FALSE(device({{"action", "off"}}).reboot);
  CHECK_FALSE(device({}, option("fencing-action", "off")).reboot);
  auto lost = drafted(cib_with(fence("p", "fence_apc", {{"pcmk_delay_base", "5s"}, {"pcmk_off_action", "reboot"}})));
  CHECK(notes(lost).find("note: pcmk_ parameter: p: pcmk_delay_base=5s: not supported; ") != std::string::npos);
  CHECK(notes(lost).find("differs: pcmk_ parameter: p: pcmk_off_action=reboot: not supported; ") != std::string::npos);
}

TEST_CASE("a delay and a reset are explained, and a device that never reports off is left out") {
  auto d = drafted(cib_with(fence("p", "fence_apc", {{"delay", "10"}, {"method", "cycle"}})));
  CHECK(d.cluster.devices.at(0).params.at("delay") == "10");
  CHECK_FALSE(d.cluster.devices.at(0).params.contains("method"));
  CHECK(notes(d).find("note: fence delay: p: delay=10") != std::string::npos);
  CHECK(notes(d).find("differs: fencing method: p: method=cycle") != std::string::npos);
  CHECK(drafted(cib_with(fence("p", "fence_gce", {{"baremetalsolution", "1"}}))).cluster.devices.empty());
}

TEST_CASE("fencing is on or off by its new name, too, which counts before the old one") {
  CHECK(drafted(cib_with(db, {}, option("fencing-enabled", "false"))).cluster.fencing == config::fencing_policy::off);
  CHECK(drafted(cib_with(db, {}, option("fencing-enabled", "true") + option("stonith-enabled", "false")))
            .cluster.fencing == config::fencing_policy::none);
}

TEST_CASE("SBD's agents become ours; without disks they use those of the machine's own daemon, as before") {
  for (auto [agent, name] : {std::pair{"external/sbd", "sbd_device"}, std::pair{"fence_sbd", "devices"}}) {
    auto d = drafted(cib_with(fence("s", agent, {{name, "/dev/a;/dev/b"}, {"sbd_path", "/usr/sbin/sbd"}})));
    REQUIRE(d.cluster.devices.size() == 1);
    CHECK(d.cluster.devices[0].agent == "sbd");
    CHECK(d.cluster.devices[0].params == config::parameters{{"devices", "/dev/a;/dev/b"}});
    CHECK(d.cluster.devices[0].targets.size() == 2);
    CHECK(notes(d).find("s: sbd_path=/usr/sbin/sbd: not supported") != std::string::npos);
    CHECK(notes(d).find("SBD_DELAY_START=yes") != std::string::npos);
  }
  auto unnamed = drafted(cib_with(fence("s", "external/sbd", {{"pcmk_delay_max", "30s"}})));
  REQUIRE(unnamed.cluster.devices.size() == 1);
  CHECK(unnamed.cluster.devices[0].params == config::parameters{});
  CHECK(notes(unnamed).find("differs") == std::string::npos);
}

TEST_CASE("what proves no death is left out, and the levels that it was on") {
  auto ours = fence("ipmi", "fence_ipmilan", {{"pcmk_host_list", "n1 n2"}});
  auto scsi = fence("scsi", "fence_scsi", {}), kdump = fence("kd", "fence_kdump", {});
  auto d = drafted(with_levels(ours + scsi + kdump, level("target=\"n1\"", 1, "kd") +
                                                        level("target=\"n1\"", 2, "ipmi,scsi") +
                                                        level("target=\"n2\"", 1, "ipmi")));
  CHECK(devices(d) == "ipmi: n1 n2 @1\n");
  CHECK(notes(d).find(
            "differs: unusable fence device: kd: fence_kdump cannot report whether a node is off; left out\n") !=
        std::string::npos);
  CHECK(
      notes(d).find(
          "differs: unusable fence device: scsi: fence.scsi.params: the `devices` parameter is missing; left out\n") !=
      std::string::npos);
  CHECK(d.cluster.nodes.at(0).attributes == config::parameters{{"rack", "2"}});
}

TEST_CASE("what shuts a node out of its disks frees only what does nothing but use a disk") {
  auto with = [](const char* id, const char* type, const char* device) {
    return std::string("<primitive id=\"") + id + R"(" class="ocf" provider="heartbeat" type=")" + type +
           "\"><instance_attributes id=\"i" + id + "\"><nvpair id=\"d" + id + R"(" name="device" value=")" + device +
           "\"/></instance_attributes></primitive>";
  };
  auto d = drafted(with_levels(
      fence("scsi", "fence_scsi", {{"devices", "/dev/sdb"}, {"key_value", "hash"}, {"pcmk_reboot_action", "off"}}) +
          fence("paths", "fence_mpath", {{"devices", "/dev/mapper/a"}, {"pcmk_host_map", "n1:0x00A1;n2:2"}}) +
          with("data", "Filesystem", "/dev/sdb1") + with("home", "Filesystem", "nas:/home") +
          with("vip", "IPaddr2", "x"),
      ""));
  CHECK(devices(d) == "scsi: n1 n2 @1\npaths: n1=a1 n2=2 @1\n");
  CHECK(d.cluster.devices.at(0).params == config::parameters{{"devices", "/dev/sdb"}});
  for (auto& r : d.cluster.resources) CHECK(r.accepts.contains(config::proof_kind::storage) == (r.name.text == "data"));
  CHECK(notes(d).find("allows failover of only data.") != std::string::npos);
  conf::diagnostics found;
  auto read = conf::parse_cluster_file(cluster_toml(d, "x"), found);
  REQUIRE_MESSAGE(read, found.text("x"));
  CHECK(std::ranges::count_if(read->devices, config::shuts_out) == 2);
}

TEST_CASE("fencing levels for each target; without them any device is enough") {
  auto both = fence("a", "fence_apc", {{"pcmk_host_map", "n1:1;n2:2"}}) +
              fence("b", "fence_ipmilan", {{"pcmk_host_list", "n1 n2"}});
  auto crossed = level("target=\"n1\"", 1, "a") + level("target=\"n1\"", 2, "b") + level("target=\"n2\"", 1, "b") +
                 level("target=\"n2\"", 2, "a");
  auto d = drafted(with_levels(both, crossed));
  CHECK(devices(d) == "a: n1=1 @1\na-2: n2=2 @2\nb: n2 @1\nb-2: n1 @2\n");
  conf::diagnostics found;
  auto read = conf::parse_cluster_file(cluster_toml(d, "x"), found);
  INFO(found.text("x"));
  CHECK(read);
  CHECK(devices(drafted(with_levels(both, ""))) == "a: n1=1 n2=2 @1\nb: n1 n2 @2\n");
  CHECK(devices(drafted(with_levels(both, level("target-pattern=\"^n[12]$\"", 3, "a,b")))) ==
        "a: n1=1 n2=2 @1\nb: n1 n2 @1\n");
  d = drafted(with_levels(both, level("target-attribute=\"rack\" target-value=\"2\"", 1, "b")));
  CHECK(devices(d) == "a: n2=2 @1\nb: n1 @1\nb-2: n2 @2\n");
  d = drafted(with_levels(both, level("target=\"n1\"", 1, "a,gone") + level("target=\"n1\"", 2, "b")));
  CHECK(devices(d) == "a: n2=2 @1\nb: n1 @1\nb-2: n2 @2\n");
  CHECK(notes(d).starts_with("differs: fencing level: n1: level 1 needs gone, which cannot fence this node; the "
                             "level is left out\n"));
}

} // namespace troupe::pacemaker::import_cib::import_test
