// What a CIB means beyond what stands at the resource itself: it comes along, or the head of the file says that it does
// not.
#include "tools/pacemaker/import/drafted.hpp"

namespace troupe::pacemaker::import_cib::import_test {

using namespace std::chrono_literals;

static std::string set_of(const std::string& kind, const std::string& id, const std::string& inside) {
  return "<" + kind + " id=\"" + id + "\">" + inside + "</" + kind + ">";
}

static std::string agent_with(const std::string& id, const std::string& type, const std::string& inside = {}) {
  return "<primitive id=\"" + id + R"(" class="ocf" provider="heartbeat" type=")" + type + "\">" + inside +
         "</primitive>";
}

static std::string places_of(const draft& d) {
  std::string all;
  for (auto& l : d.cluster.locations)
    all += l.what + " " + l.node.text + l.where + " " +
           (l.score_of.empty() ? std::to_string(l.weight.value()) : l.score_of) + "\n";
  return all;
}

static bool tells(const draft& d, const std::string& text) {
  return notes(d).find(text) != std::string::npos;
}

TEST_CASE("defaults of operations count for the agents and operations that their rule names") {
  auto d = drafted(
      cib_with(db + agent_with("fs", "Filesystem"), {}, {},
               R"(<rule id="r"><rsc_expression id="e" type="Filesystem"/><op_expression id="o" name="stop"/></rule>)" +
                   option("timeout", "300s")));
  CHECK(notes(d) == "");
  CHECK(d.cluster.resources.at(0).stop_timeout == 60s);
  CHECK(d.cluster.resources.at(1).stop_timeout == 300s);
  CHECK(d.cluster.resources.at(1).start_timeout == 60s);
}

TEST_CASE("defaults that change with the hour differ") {
  auto d = drafted(cib_with(db, {}, {}, {},
                            R"(<rsc_defaults><meta_attributes id="m"><rule id="r">
      <date_expression id="d" operation="date_spec"><date_spec id="s" hours="9-16"/></date_expression></rule>)" +
                                option("resource-stickiness", "7") + "</meta_attributes></rsc_defaults>"));
  CHECK(notes(d) == "differs: rule: rsc_defaults: rule-based settings were fixed at their current values\n");
}

TEST_CASE("a member has the parameters of its group, unless it says others") {
  auto own = set_of("instance_attributes", "i", option("port", "1"));
  auto shared = set_of("instance_attributes", "j", option("port", "2") + option("sid", "X"));
  auto d = drafted(cib_with(set_of("group", "g", shared + agent_with("db", "Dummy", own))));
  CHECK(d.cluster.resources.at(0).params == config::parameters{{"port", "1"}, {"sid", "X"}});
}

TEST_CASE("times and answers of operations that have none here are told") {
  auto d = drafted(cib_with(agent_with("vm", "VirtualDomain",
                                       set_of("meta_attributes", "m", option("allow-migrate", "true")) + R"(<operations>
      <op id="a" name="migrate_to" interval="0" timeout="8h" on-fail="block"/><op id="b" name="monitor" interval="0" timeout="300s"/>
      <op id="c" name="notify" interval="0" timeout="90s"/></operations>)")));
  CHECK(tells(d, "differs: on-fail: vm: on-fail=block of its migrate_to"));
  CHECK(tells(d, "differs: live migration: vm: the migration timeout is 4h instead of 8h"));
  CHECK(tells(d, "differs: probe timeout: vm:"));
  CHECK(tells(d, "note: notify timeout: vm:"));
}

TEST_CASE("a borrowed timeout that is longer than the call's own is reported") {
  const auto with = [](const std::string& notify, const std::string& operations) {
    const auto start = R"(<operations><op id="a" name="start" interval="0" timeout="120s"/>)";
    return drafted(cib_with(set_of("clone", "c",
                                   set_of("meta_attributes", "m", option("notify", notify)) +
                                       agent_with("db", "Stateful", start + operations + "</operations>"))));
  };
  const auto op = [](const std::string& name, const std::string& timeout) {
    return R"(<op id="b" name=")" + name + R"(" interval="0" timeout=")" + timeout + R"("/>)";
  };
  CHECK(tells(with("true", op("notify", "5s")), "db: notifications use the start timeout: 2m instead of 5s"));
  CHECK(tells(with("true", ""), "db: notifications use the start timeout: 2m instead of 20s"));
  CHECK(!tells(with("true", op("notify", "120s")), "notify timeout"));
  CHECK(!tells(with("false", op("notify", "5s")), "notify timeout"));
  CHECK(tells(with("false", op("monitor", "5s")), "note: probe timeout: db:"));
  CHECK(tells(with("false", op("reload-agent", "5s")), "db: reloads use the start timeout: 2m instead of 5s"));
}

TEST_CASE("a management board fences its own machine and no other") {
  auto boards = fence("b1", "fence_ipmilan", {{"ip", "a"}}) + fence("b2", "fence_ipmilan", {{"ip", "b"}});
  auto d = drafted(cib_with(boards, R"(<rsc_location id="l" rsc="b1" node="n1" score="-INFINITY"/>)"));
  REQUIRE(d.cluster.devices.size() == 1);
  CHECK(d.cluster.devices[0].targets == std::vector{node_name{"n1"}});
  CHECK(tells(d, "differs: targets: b2: fence_ipmilan controls one machine"));
}

TEST_CASE("a device that is banned from all nodes stays out of use") {
  auto d =
      drafted(cib_with(fence("old", "fence_apc", {}), R"(<rsc_location id="l" rsc="old"><rule id="r" score="-INFINITY">
      <expression id="e" attribute="#uname" operation="defined"/></rule></rsc_location>)"));
  CHECK(d.cluster.devices.empty());
}

TEST_CASE("where only locations allow a place: those of a member, and the exclusive ones") {
  auto d = drafted(cib_with(set_of("group", "g", db), R"(<rsc_location id="l" rsc="db" node="n2" score="5"/>)",
                            option("symmetric-cluster", "false")));
  CHECK(places_of(d) == "db n2 5\ndb node != 'n2' -1000000\n");
  d = drafted(cib_with(db, R"(<rsc_location id="l" rsc="db" node="n1" score="5" resource-discovery="exclusive"/>
                              <rsc_location id="m" rsc="db" node="n2" score="9"/>)"));
  CHECK(places_of(d) == "db n1 5\ndb n2 9\ndb node != 'n1' -1000000\n");
}

TEST_CASE("a rule may speak of its resource") {
  auto d = drafted(cib_with(agent_with("web-7", "Dummy", set_of("instance_attributes", "i", option("city", "rome"))),
                            R"x(<rsc_location id="l" rsc-pattern="^web-(.*)"><rule id="r" score-attribute="for-%1">
      <expression id="e" attribute="site" operation="eq" value-source="param" value="city"/></rule></rsc_location>)x"));
  CHECK(places_of(d) == "web-7 site == 'rome' for-7\n");
}

TEST_CASE("rules that are taken as they are now count once") {
  auto d = drafted(cib_with(db, R"(<rsc_location id="l" rsc="db">
      <rule id="r" score="60"><expression id="e" attribute="#id" operation="eq" value="1"/></rule>
      <rule id="s" score="1"><expression id="f" attribute="#id" operation="eq" value="2"/></rule></rsc_location>)"));
  CHECK(places_of(d) == "db n1 60\ndb n2 1\n");
}

TEST_CASE("health as a score: the file can be read, and a node that has not told its health yet is not forbidden") {
  auto from = cib_with(db, R"(<rsc_location id="l" rsc="db"><rule id="r" score-attribute="#health-azure">
      <expression id="e" attribute="#uname" operation="defined"/></rule></rsc_location>)");
  for (auto& n : from.nodes) n.attributes.push_back({{}, {}, {}, {{"#health-azure", "0"}}});
  auto d = drafted(from);
  CHECK(places_of(d) == "db node and #health-azure #health-azure\n");
  conf::diagnostics said;
  CHECK(conf::parse_cluster_file(conf::toml_text(conf::sections_of(d.cluster, d.sections)), said));
}

TEST_CASE("of a serial set no two start at once") {
  auto d =
      drafted(cib_with(dummy("a") + dummy("b") + dummy("c"), R"(<rsc_order id="o"><resource_set id="s" kind="Serialize">
      <resource_ref id="a"/><resource_ref id="b"/><resource_ref id="c"/></resource_set></rsc_order>)"));
  CHECK(d.cluster.orders.size() == 3);
}

TEST_CASE("the ban of DRBD's handler would stay for ever") {
  auto d =
      drafted(cib_with(db, R"(<rsc_location id="drbd-fence-by-handler-r0-db" rsc="db" node="n2" score="-INFINITY"/>)"));
  CHECK(tells(d, "differs: DRBD's fence: drbd-fence-by-handler-r0-db:"));
}

TEST_CASE("what is said of the service in a bundle is said of ours") {
  auto inner =
      agent_with("db", "Dummy",
                 set_of("meta_attributes", "m", option("target-role", "Stopped") + option("migration-threshold", "3")));
  auto d = drafted(cib_with(set_of("bundle", "b",
                                   R"(<podman image="i"/><network control-port="3121"/><storage>
      <storage-mapping id="s" source-dir="/my data" target-dir="/d"/></storage>)" +
                                       inner)));
  CHECK(d.cluster.resources.at(0).target == config::role::stopped);
  CHECK(d.cluster.resources.at(0).failure_threshold == 3);
  CHECK(tells(d, "differs: bundle: b: '/my data'"));
}

TEST_CASE("a device fences who is in its list or in its map; what it is told under a rule differs") {
  auto by_node = set_of("instance_attributes", "x",
                        R"(<rule id="r"><expression id="e" attribute="#uname" operation="eq" value="n2"/></rule>)" +
                            option("ip", "b"));
  auto d =
      drafted(cib_with(fence("f", "fence_apc", {{"pcmk_host_list", "n1"}, {"pcmk_host_map", "n1:1;n2:2"}}, by_node)));
  CHECK(d.cluster.devices.at(0).targets.size() == 2);
  CHECK(tells(d, "differs: rule: f:"));
}

TEST_CASE("the lock manager gets the agent that leaves fencing to us") {
  auto d = drafted(cib_with(agent_with("dlm", "controld")));
  CHECK(conf::text_of(d.cluster.resources.at(0).agent) == "ocf:troupe:dlm");
  CHECK(tells(d, "note: lock manager: dlm: converted to ocf:troupe:dlm; keep Corosync"));
  CHECK(tells(drafted(cib_with(agent_with("dlm", "controld"), {}, option("stonith-enabled", "false"))),
              "differs: lock manager"));
}

TEST_CASE("services wait for their node as long as there, and what is removed runs on") {
  auto lock = option("shutdown-lock", "true");
  auto d =
      drafted(cib_with(db, {}, lock + option("shutdown-lock-limit", "20min") + option("stop-removed-resources", "no")));
  CHECK(notes(d) == "");
  CHECK(d.cluster.shutdown_lock == 20min);
  CHECK(d.cluster.on_removal == config::removal_policy::release);
  d = drafted(cib_with(db, {}, lock));
  CHECK(d.cluster.shutdown_lock == 168h);
  CHECK(tells(d, "at most one week"));
}

TEST_CASE("a member of a group moves while it runs, unless the group is cloned") {
  auto group = set_of("group", "g", set_of("meta_attributes", "m", option("allow-migrate", "true")) + db);
  CHECK(drafted(cib_with(group)).cluster.resources.at(0).migrate == 1min);
  CHECK(drafted(cib_with(set_of("clone", "c", group))).cluster.resources.at(0).migrate == 0min);
}

TEST_CASE("an optional order that restarts is a mandatory one, and that is told") {
  auto d = drafted(
      cib_with(db + agent_with("app", "Dummy", set_of("meta_attributes", "m", option("restart-type", "restart"))),
               R"(<rsc_order id="o" first="db" then="app" kind="Optional"/>)"));
  CHECK(d.cluster.orders.at(0).kind == config::order_kind::mandatory);
  CHECK(tells(d, "differs: restart-type: o: made mandatory"));
}

TEST_CASE("what is said alike of all containers of a bundle holds anywhere") {
  auto bundle = R"(<bundle id="b"><podman image="i" replicas="2" promoted-max="1"/><network control-port="3121"/>)" +
                db + "</bundle>";
  auto in = [](const std::string& n) {
    return R"(<rsc_location rsc="b" role="Promoted" score="7" id="l)" + n + R"(" node="b-)" + n + R"("/>)";
  };
  CHECK(places_of(drafted(cib_with(bundle, in("0") + in("1")))) == "db anywhere 7\n");
  CHECK(tells(drafted(cib_with(bundle, in("0"))), "differs: missing dependency: l0"));
}

TEST_CASE("an anti-colocation differs if Troupe would not stop the resource that must give way") {
  auto differs = [](const std::string& subject, const std::string& name, const std::string& value) {
    auto primitive = [&](const std::string& id) {
      return R"(<primitive class="ocf" provider="heartbeat" type="Dummy" id=")" + id + R"("><meta_attributes id="m)" +
             id + R"(">)" + (id == subject ? option(name, value) : "") + "</meta_attributes></primitive>";
    };
    const auto* apart = R"(<rsc_colocation id="apart" rsc="test" with-rsc="vip" score="-INFINITY"/>
        <rsc_colocation id="beside" rsc="ui" with-rsc="test" score="INFINITY"/>)";
    return tells(drafted(cib_with(primitive("test") + primitive("ui") + primitive("vip"), apart)),
                 "differs: priority: test must avoid vip");
  };
  CHECK(differs("test", "priority", "100"));
  CHECK(differs("ui", "priority", "100"));
  CHECK(differs("vip", "critical", "false"));
  CHECK_FALSE(differs("vip", "priority", "100"));
  CHECK_FALSE(differs("test", "critical", "false"));
}

TEST_CASE("of Pacemaker 3 a score that is not set forbids nothing, and a rule may name the role Started") {
  auto of = [](cib::text features) {
    auto from = cib_with(db, R"(
        <rsc_location id="k" rsc="db"><rule id="q" score-attribute="ping"><expression id="d" attribute="rack" operation="defined"/></rule></rsc_location>
        <rsc_location id="l" rsc="db"><rule id="r" role="Started" score="5"><expression id="e" attribute="#uname" operation="eq" value="n1"/></rule></rsc_location>)");
    from.newer = true;
    from.feature_set = features;
    return places_of(drafted(from));
  };
  CHECK(of("3.19.0") == "db rack ping\n");
  CHECK(of("3.20.0") == "db rack and ping ping\ndb n1 5\n");
}

} // namespace troupe::pacemaker::import_cib::import_test
