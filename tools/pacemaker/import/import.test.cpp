#include "tools/pacemaker/import/drafted.hpp"

namespace troupe::pacemaker::import_cib::import_test {

TEST_CASE("what cluster.toml can say is said") {
  auto from = cib_with(R"(
    <primitive id="vip" class="ocf" provider="heartbeat" type="IPaddr2">
      <instance_attributes id="vp"><nvpair id="v1" name="ip" value="10.0.0.1"/><nvpair id="v2" name="note" value="a &quot;b&quot;"/></instance_attributes>
      <meta_attributes id="vm"><nvpair id="v3" name="migration-threshold" value="3"/><nvpair id="v4" name="failure-timeout" value="10min"/></meta_attributes>
      <operations><op id="o1" name="monitor" interval="10s" timeout="30s"><instance_attributes id="oi"><nvpair id="ol" name="OCF_CHECK_LEVEL" value="10"/></instance_attributes></op>
        <op id="o2" name="stop" interval="0" timeout="90s"/></operations>
    </primitive>
    <group id="web">)" + dummy("a") +
                           dummy("b") + R"(</group>
    <clone id="cache-clone"><meta_attributes id="cm"><nvpair id="c1" name="clone-max" value="2"/><nvpair id="c2" name="interleave" value="true"/></meta_attributes>)" +
                           dummy("cache") + R"(</clone>
    <primitive id="power" class="stonith" type="fence_apc"><instance_attributes id="pp"><nvpair id="p1" name="ip" value="10.0.9.1"/>
      <nvpair id="p2" name="pcmk_host_map" value="n1:7;n2:8"/></instance_attributes></primitive>)",
                       R"(<rsc_location id="l" rsc="web" node="n1" score="50"/>
    <rsc_location id="never" rsc="cache-clone" node="n2" score="-INFINITY"/>
    <rsc_colocation id="c" rsc="vip" with-rsc="web" score="INFINITY"/>
    <rsc_order id="o" first="cache-clone" then="web" kind="Optional"/>)");
  auto d = drafted(from);
  CHECK(notes(d) == "");
  CHECK(without_nodes(cluster_toml(d, "cib.xml")) == R"([cluster]
name = "imported"
stickiness = 0

[resource.vip]
agent = "ocf:heartbeat:IPaddr2"
params = { ip = "10.0.0.1", note = "a \"b\"" }
monitor = { interval = "10s", timeout = "30s", depth = 10 }
stop = { timeout = "90s" }
failure-threshold = 3
failure-timeout = "10m"
on-twice = "restart"

[group.web]
members = ["a", "b"]

[resource.a]
agent = "ocf:heartbeat:Dummy"
monitor = []
on-twice = "restart"

[resource.b]
agent = "ocf:heartbeat:Dummy"
monitor = []
on-twice = "restart"

[resource.cache]
agent = "ocf:heartbeat:Dummy"
monitor = []
clone = { max = 2, interleave = true }
stickiness = 1

[fence.power]
agent = "fence_apc"
targets = ["n1", "n2"]
plugs = { n1 = "7", n2 = "8" }
params = { ip = "10.0.9.1" }

[[location]]
resource = "web"
node = "n1"
score = 50

[[location]]
resource = "cache"
node = "n2"
score = "-infinity"

[[colocation]]
resource = "vip"
with = "web"

[[order]]
first = { start = "cache" }
then = { start = "web" }
kind = "optional"
)");
}

TEST_CASE("op_defaults give the time-outs that are not said; what we do anyhow is no remark") {
  using namespace std::chrono_literals;
  auto from = cib_with(R"(<primitive id="db" class="ocf" provider="heartbeat" type="Dummy"><operations>
      <op id="o1" name="monitor" interval="10s" on-fail="restart"/><op id="o2" name="start" interval="0" timeout="7s"/>
      <op id="o3" name="stop" interval="0" on-fail="fence"/></operations></primitive>)",
                       {}, {}, R"(<nvpair id="t" name="timeout" value="90s"/>)");
  auto d = drafted(from);
  CHECK(notes(d) == "");
  auto& r = d.cluster.resources.at(0);
  CHECK(r.start_timeout == 7s);
  CHECK(r.stop_timeout == 90s);
  CHECK(r.promote_timeout == 90s);
  CHECK(r.monitors.at(0).timeout == 90s);
}

TEST_CASE("alerts are told by the same programs") {
  auto from = cib_with(db, {}, {}, {}, R"(<alerts>
      <alert id="mail" path="/opt/alert.sh">
        <meta_attributes id="m"><nvpair id="t" name="timeout" value="15s"/></meta_attributes>
        <instance_attributes id="i"><nvpair id="p" name="debug" value="no"/></instance_attributes>
        <select><select_nodes/><select_attributes/></select>
        <recipient id="r" value="boss"/><recipient id="s" value="me"/></alert>
      <alert id="log" path="/opt/log.sh"/>
      <alert id="old" path="/opt/old.sh">
        <meta_attributes id="n"><nvpair id="e" name="enabled" value="false"/></meta_attributes></alert></alerts>)");
  auto d = drafted(from);
  CHECK(notes(d) == "note: alert: alert old: disabled; left out\n"
                    "note: alert: alert programs may query the cluster, set attributes and clean up failures. If they "
                    "do more, add hacluster to other keys of [access]\n");
  CHECK(d.cluster.access ==
        config::access_rights{{config::right::cleanup, {"hacluster"}}, {config::right::attributes, {"hacluster"}}});
  REQUIRE(d.cluster.alerts.size() == 2);
  CHECK(d.cluster.alerts[0].program == "/opt/log.sh");
  CHECK(d.cluster.alerts[0].events.size() == 3);
  const auto& mail = d.cluster.alerts[1];
  using enum config::alert_event;
  CHECK(mail.events == std::set{node, attribute});
  CHECK(mail.recipients == std::vector<std::string>{"boss", "me"});
  CHECK(mail.params == config::parameters{{"debug", "no"}});
  CHECK(mail.timeout == std::chrono::seconds{15});
}

TEST_CASE("locations with rules are conditions; one that only names a node is of that node") {
  struct {
    const char *name, *location, *toml;
  } cases[] = {
      {"connectivity",
       R"(<rule id="r" score="-INFINITY" boolean-op="or"><expression id="e" attribute="pingd" operation="lte" value="0"/>
          <expression id="f" attribute="pingd" operation="not_defined"/></rule>)",
       "resource = \"db\"\nwhere = \"pingd <= 0 or not pingd\"\nscore = \"-infinity\"\n"},
      {"a node", R"(<rule id="r" score="7"><expression id="e" attribute="#uname" operation="eq" value="n2"/></rule>)",
       "resource = \"db\"\nnode = \"n2\"\nscore = 7\n"},
      {"a node that is not there",
       R"(<rule id="r" score="7"><expression id="e" attribute="#uname" operation="eq" value="n9"/></rule>)", ""},
      {"by an attribute's own value",
       R"(<rule id="r" score-attribute="pingd"><expression id="e" attribute="pingd" operation="defined"/></rule>)",
       "resource = \"db\"\nwhere = \"pingd\"\nscore = { attribute = \"pingd\" }\n"},
      {"types",
       R"(<rule id="r" score="1"><expression id="e" attribute="a" operation="eq" value="1" type="number"/>
          <expression id="f" attribute="b" operation="gt" value="1.2" type="version"/>
          <expression id="g" attribute="c" operation="ne" value="x y"/></rule>)",
       "resource = \"db\"\nwhere = \"a == 1 and b > version '1.2' and c != 'x y'\"\nscore = 1\n"},
      {"a time of day, until a date",
       R"(<rule id="r" score="1"><date_expression id="x" operation="date_spec"><date_spec id="s" hours="9-17" weekdays="1-5"/>
          </date_expression><date_expression id="y" operation="lt" end="2030-01-01"/></rule>)",
       "resource = \"db\"\nwhere = \"hour in 9-17 and weekday in 1-5 and date < '2030-01-01 00:00:00'\"\nscore = 1\n"},
      {"only for the promoted, which it never is",
       R"(<rule id="r" score="1" role="Promoted"><expression id="e" attribute="a" operation="defined"/></rule>)", ""},
  };
  for (auto& c : cases) {
    CAPTURE(c.name);
    auto d = drafted(cib_with(db, "<rsc_location id=\"l\" rsc=\"db\">" + std::string(c.location) + "</rsc_location>"));
    CHECK(notes(d).find("differs") == std::string::npos);
    auto text = cluster_toml(d, "cib.xml");
    auto at = text.find("[[location]]\n");
    CHECK((at == std::string::npos ? "" : text.substr(at + 13)) == c.toml);
  }
}

TEST_CASE("a condition means the same as a rule again, and what it leaves out") {
  auto again = [](const std::string& text) {
    pugi::xml_document made;
    auto rule = add_rule(made.append_child("x"), *config::read_condition(text));
    std::ostringstream xml;
    rule.print(xml, "", pugi::format_raw);
    auto from = cib_with(db, "<rsc_location id=\"l\" rsc=\"db\">" + xml.str() + "</rsc_location>");
    return text_of(*condition_of(from.locations.at(0).rules.at(0).when));
  };
  for (auto text : {"a == 'x' and (b or not c)", "node != 'n1' and node != 'n2'", "a > 5", "a <= version '1.10'",
                    "hour in 9-17 and year in 2030", "date < '2030-01-01 00:00:00'", "weekday in 6-"})
    CHECK(again(text) == text);
  auto other = [](const std::string& text) { return text_of(negated(*config::read_condition(text))); };
  CHECK(other("a == 'x' and (b or not c)") == "a != 'x' or (not b and c)");
  CHECK(other("a > 5") == "a <= 5 or not a");
  CHECK(other("hour in 9-17") == "hour in -8 or hour in 18-");
}

TEST_CASE("on-fail of each operation, also by default; only what leaves no doubt of a stop") {
  auto from = cib_with(R"(<primitive id="db" class="ocf" provider="heartbeat" type="Dummy"><operations>
      <op id="o1" name="monitor" interval="10s" on-fail="fence"/><op id="o2" name="start" interval="0" on-fail="block"/>
      <op id="o3" name="stop" interval="0" on-fail="ignore"/></operations></primitive>)" +
                           dummy("x"),
                       {}, {}, R"(<nvpair id="t" name="on-fail" value="standby"/>)");
  auto d = drafted(from);
  CHECK(notes(d) == "differs: on-fail: db: on-fail=ignore of its stop: not supported\n"
                    "differs: on-fail: x: on-fail=standby of its stop: not supported\n");
  using config::action, config::consequence;
  auto& r = d.cluster.resources;
  CHECK(r.at(0).monitors.at(0).on_fail == consequence::fence);
  CHECK(r.at(0).on_fail == std::map<action, consequence>{{action::start, consequence::block},
                                                         {action::promote, consequence::standby},
                                                         {action::demote, consequence::standby}});
  CHECK(config::on_fail(r.at(1), action::start) == consequence::standby);
}

TEST_CASE("a service is a unit; what agents say of a node's health, locations may go by") {
  auto d = drafted(cib_with(R"(<primitive id="a" class="service" type="cron"/>)",
                            R"(<rsc_location id="l" rsc="a"><rule id="r" score="-INFINITY">
                                 <expression id="e" attribute="#health-azure" operation="defined"/></rule></rsc_location>)"));
  CHECK(notes(d).starts_with("differs: service: a: service:cron is not installed on this machine"));
  CHECK(conf::text_of(d.cluster.resources.at(0).agent) == "systemd:cron");
  CHECK(d.cluster.locations.at(0).where == "#health-azure");
}

TEST_CASE("tickets: who needs which, and what becomes of their loss, there and back") {
  using config::ticket_loss;
  const std::string master = R"(<clone id="c"><meta_attributes id="m"><nvpair id="p" name="promotable" value="true"/>)"
                             R"(</meta_attributes>)" +
                             db + "</clone>";
  auto of = [&](const std::string& rest) {
    auto from =
        cib_with(master + dummy("a") + fence("f", "fence_apc", {}), "<rsc_ticket id=\"t\" ticket=\"T\" " + rest + "/>");
    auto d = drafted(from);
    CHECK(notes(d).find("differs: ticket") == std::string::npos);
    REQUIRE(d.cluster.tickets.size() == 1);
    auto now = stamp{std::chrono::seconds{1'700'000'000}};
    auto back = simulate::from_cib(cib::cib_of(d.cluster, {}, &from), now).input;
    CHECK(back.ticket_dependencies.size() == 1);
    return d.cluster.tickets[0];
  };
  CHECK(of(R"(rsc="a")") == config::ticket{"T", "a"});
  CHECK(of(R"(rsc="a" loss-policy="fence")") == config::ticket{"T", "a", false, ticket_loss::fence});
  CHECK(of(R"(rsc="a" loss-policy="freeze")") == config::ticket{"T", "a", false, ticket_loss::freeze});
  CHECK(of(R"(rsc="c" rsc-role="Master")") == config::ticket{"T", "db", true});
  CHECK(of(R"(rsc="c" rsc-role="Master" loss-policy="stop")") == config::ticket{"T", "db"});
  CHECK(of(R"(rsc="c" rsc-role="Master" loss-policy="fence")") == config::ticket{"T", "db", true, ticket_loss::fence});
}

TEST_CASE("a group whose clone is promotable: each member is, and back") {
  const std::string promotable =
      R"(<meta_attributes id="m"><nvpair id="p" name="promotable" value="true"/></meta_attributes>)";
  auto from = cib_with(R"(<clone id="c">)" + promotable + R"(<group id="g">)" + dummy("a") + dummy("b") +
                           "</group></clone>" + dummy("site"),
                       R"(<rsc_colocation id="k" rsc="site" with-rsc="c" with-rsc-role="Master" score="INFINITY"/>)");
  auto d = drafted(from);
  CHECK(notes(d).find("differs") == std::string::npos);
  REQUIRE(d.cluster.groups.size() == 1);
  CHECK(d.cluster.groups[0].clone);
  for (auto i : {0u, 1u}) {
    CHECK(d.cluster.resources.at(i).promotable == config::promotable_options{});
    CHECK(d.cluster.resources.at(i).target == config::role::promoted);
    CHECK_FALSE(d.cluster.resources.at(i).clone);
  }
  CHECK(d.cluster.colocations.at(0).with_role == config::role::promoted);
  auto back = simulate::from_cib(cib::cib_of(d.cluster, {}, &from), stamp{std::chrono::seconds{1'700'000'000}}).input;
  CHECK(std::ranges::count_if(back.resources, [](auto& r) { return r.promotable; }) == 1);
}

TEST_CASE("what a rule says of meta attributes is told") {
  auto from = cib_with(R"(<primitive id="db" class="ocf" provider="heartbeat" type="Dummy"><meta_attributes id="m">
      <rule id="r" score="1"><date_expression id="x" operation="gt" start="2001-01-01"/></rule>
      <nvpair id="v" name="target-role" value="Stopped"/></meta_attributes></primitive>)");
  auto d = drafted(from);
  CHECK(notes(d) == "differs: meta attribute rule: db: rule-based meta attributes were fixed at their current values\n");
  CHECK(d.cluster.resources.at(0).target == config::role::stopped);
}

TEST_CASE("what it cannot say is told by name, and what refers to it goes with it") {
  auto from = cib_with(
      db + R"(<primitive id="old" class="upstart" type="thing"/>)",
      R"(<rsc_location id="l" rsc="old" node="n1" score="5"/>
    <rsc_ticket id="t" ticket="T" rsc="db"/>
    <rsc_colocation id="c" rsc="db" with-rsc="old" score="INFINITY"/>)",
      R"(<nvpair id="x" name="symmetric-cluster" value="false"/><nvpair id="y" name="cluster-delay" value="60s"/>)");
  CHECK(notes(drafted(from)) == "note: option: option cluster-delay=60s: not supported\n"
                                "differs: agent standard: old: agent class 'upstart' is not supported; left out\n"
                                "differs: missing dependency: l: refers to old, which was not imported; left out\n"
                                "differs: missing dependency: c: refers to old, which was not imported; left out\n");
}

TEST_CASE(
    "where nothing may run unless a location allows it, locations forbid the rest; the same of exclusive discovery") {
  auto where = [](const std::string& constraints, const std::string& options) {
    auto d = drafted(cib_with(db + "<group id=\"g\">" + dummy("a") + "</group>", constraints, options));
    std::string all;
    for (auto& l : d.cluster.locations)
      all +=
          l.what + (l.node.empty() ? " where " + l.where : " on " + l.node.text) + (l.weight.must_not() ? "- " : ", ");
    return all;
  };
  auto named = [](const std::string& more) {
    return "<rsc_location id=\"l\" rsc=\"db\" node=\"n1\" score=\"5\"" + more + "/>";
  };
  CHECK(where(named(""), "") == "db on n1, ");
  CHECK(where(named(""), option("symmetric-cluster", "false")) ==
        "db on n1, db where node != 'n1'- g where anywhere- ");
  CHECK(where(named(" resource-discovery=\"exclusive\""), "") == "db on n1, db where node != 'n1'- ");
}

TEST_CASE("nothing is lost without a word: what no part of the import looks at is told by name") {
  auto d = drafted(cib_with(R"(<primitive id="db" class="ocf" provider="heartbeat" type="Dummy" description="x">
      <meta_attributes id="m"><nvpair id="v" name="colour" value="red"/></meta_attributes>
      <operations><op id="o" name="monitor" interval="10s" record-pending="true"><instance_attributes id="i">
      <nvpair id="w" name="trace_ra" value="1"/></instance_attributes></op></operations></primitive>)",
                            R"(<rsc_location id="l" rsc="db" node="n1" score="5" shade="blue"/>)"));
  CHECK(notes(d) == "note: attribute: description of db: not supported\n"
                    "note: meta attribute: colour of db: not supported\n"
                    "note: attribute: record-pending of db, monitor: not supported\n"
                    "differs: operation parameter: trace_ra=1 of db, monitor: not supported\n"
                    "note: attribute: shade of l: not supported\n");
}

TEST_CASE("a watchdog is relied on if there is a time for it") {
  auto accepted = [](const std::string& more) {
    auto d = drafted(cib_with(db, {}, option("have-watchdog", "true") + more));
    return d.cluster.resources.at(0).accepts.contains(config::proof_kind::watchdog);
  };
  CHECK_FALSE(accepted(""));
  CHECK_FALSE(accepted(option("stonith-watchdog-timeout", "0")));
  CHECK(accepted(option("stonith-watchdog-timeout", "10s")));
  CHECK(accepted(option("fencing-watchdog-timeout", "10s")));
  CHECK_FALSE(accepted(option("fencing-watchdog-timeout", "10s") + option("no-quorum-policy", "freeze")));
}

TEST_CASE("what is said of several is said once, with their names") {
  auto same = merged({{true, "x", "a: not supported"},
                      {false, "x", "b: not supported"},
                      {true, "y", "c: other"},
                      {true, "x", "b: not supported"},
                      {true, "x", "a: not supported"}});
  REQUIRE(same.size() == 3);
  CHECK((same[0].differs && same[0].text == "a, b: not supported"));
  CHECK((!same[1].differs && same[1].text == "b: not supported"));
}

TEST_CASE("what the peer does not use is left out with the clone around it") {
  const std::string promotable =
      R"(<meta_attributes id="m"><nvpair id="p" name="promotable" value="true"/></meta_attributes>)";
  auto d = drafted(cib_with(db + R"(<clone id="c">)" + promotable + R"(<primitive id="bad"/></clone>)"));
  CHECK(d.cluster.resources.size() == 1);
  CHECK(notes(d) == "differs: clone: c: its member cannot be used; left out\n");
}

TEST_CASE("a value that is out of range here, and a parameter whose name is none, are told") {
  auto d = drafted(cib_with(
      R"(<primitive id="db" class="ocf" provider="heartbeat" type="Dummy"><instance_attributes id="i"><nvpair id="a" name="my param" value="1"/><nvpair id="b" name="state" value="/x"/></instance_attributes><meta_attributes id="m"><nvpair id="t" name="failure-timeout" value="2592000s"/></meta_attributes></primitive>)"));
  CHECK(d.cluster.resources.at(0).params == config::parameters{{"state", "/x"}});
  CHECK(notes(d) == "differs: parameter name: db: invalid parameter name 'my param'; left out\n"
                    "note: failure-timeout: db: failure-timeout 2592000000ms changed to 604800000ms\n");
  auto power = drafted(cib_with(
      R"(<primitive id="p" class="stonith" type="fence_apc"><instance_attributes id="i"><nvpair id="a" name="_x" value="1"/></instance_attributes></primitive>)"));
  CHECK(power.cluster.devices.at(0).params.empty());
}

TEST_CASE("units of systemd, with what cannot be said of them left out") {
  auto d = drafted(cib_with(R"(<clone id="all"><meta_attributes id="m"><nvpair id="n" name="notify" value="true"/>
      </meta_attributes><primitive id="api" class="systemd" type="openstack-glance-api"><instance_attributes id="i">
      <nvpair id="v" name="port" value="1"/></instance_attributes></primitive></clone>
    <clone id="one"><meta_attributes id="p"><nvpair id="q" name="promotable" value="true"/></meta_attributes>
      <primitive id="no" class="systemd" type="no"/></clone>)"));
  CHECK(notes(d) == "note: parameters of a unit: api: a unit or an init script takes no parameters; left out\n"
                    "differs: promotable unit: one: a unit or an init script cannot be promoted; left out\n");
  REQUIRE(d.cluster.resources.size() == 1);
  CHECK(d.cluster.resources[0].agent == config::agent_ref{"systemd", "", "openstack-glance-api"});
  CHECK(uses_unit_limit(d.cluster.resources[0], config::action::stop));
  CHECK_FALSE(d.cluster.resources[0].clone->notify);
  conf::diagnostics found;
  auto text = cluster_toml(d, "x");
  auto read = conf::parse_cluster_file(text, found);
  INFO(found.text("x"));
  REQUIRE(read);
  CHECK(read->resources == d.cluster.resources);
  CHECK(text.find("stop = ") == std::string::npos); // it is the usual time
}

TEST_CASE("what it wrote is a good cluster.toml and means what was drafted") {
  auto from = cib_with("<group id=\"g\">" + dummy("a") + dummy("b") + "</group>" + dummy("c") + dummy("x@y"),
                       R"(<rsc_order id="1" first="g" then="c"/><rsc_order id="2" first="c" then="g"/>
    <rsc_colocation id="3" rsc="a" with-rsc="b" score="-INFINITY"/>)");
  auto d = drafted(from);
  conf::diagnostics found;
  auto read = conf::parse_cluster_file(cluster_toml(d, "x"), found);
  INFO(found.text("x"));
  REQUIRE(read);
  CHECK(read->resources.size() == 4);
  CHECK(read->resources[3].name.text == "x-y");
  CHECK(read->orders.size() == 1);  // a circle was opened
  CHECK(read->colocations.empty()); // it contradicts the group
  CHECK(notes(d) == "differs: name: x@y: invalid name; renamed to x-y\n"
                    "differs: refused: order[1]: order constraints form a cycle: a -> b -> g -> c -> g -> a; left out\n"
                    "differs: refused: colocation[0]: 'a' must not run with 'b', but other constraints keep them "
                    "together; left out\n");
}

TEST_CASE("a comment of what it wrote holds no control character, which TOML would refuse") {
  auto d = drafted(cib_with("<primitive id=\"a\" class=\"l\x7fsb\" type=\"thing\"/>" + dummy("b")));
  CHECK(notes(d) == "differs: agent standard: a: agent class 'l\x7fsb' is not supported; left out\n");
  auto text = cluster_toml(d, "a\x1b[1m\x7f\n.xml");
  CHECK(text.starts_with("# Generated by `troupe import-cib` from a [1m  .xml.\n"));
  CHECK(text.find("'l sb'") != std::string::npos);
  conf::diagnostics found;
  auto read = conf::parse_cluster_file(text, found);
  INFO(found.text("x"));
  CHECK(read);
}

TEST_CASE("back: under the peer's rules the file's order counts, and the status is that of the CIB") {
  auto from = cib_with(dummy("z") + "<group id=\"g\">" + dummy("m") + dummy("a") + "</group><clone id=\"k\">" +
                       dummy("c") + "</clone>");
  auto d = drafted(from);
  conf::diagnostics found;
  auto root = conf::parse(cluster_toml(d, "x"), found);
  REQUIRE(root);
  auto back = cib::cib_of(conf::read_cluster_tree(*root, {}, found), cib::order_of(*root), nullptr);
  REQUIRE(back.resources.size() == 3);
  CHECK(back.resources[0].id == "z");
  CHECK(back.resources[1].children[1].id == "a");
  CHECK(back.resources[2].id == "k");
  auto in = simulate::from_cib(back, stamp{std::chrono::seconds{1'700'000'000}}).input;
  CHECK(in.nodes.size() == 2);
  CHECK(in.nodes[sched::node_id{std::size_t{0}}].join == sched::join_state::member);
  CHECK(in.settings.quorate);
}

TEST_CASE("back: to be compared with a CIB, its devices are what they are there, and where, with its watchdogs") {
  auto device = fence("f", "fence_apc", {{"pcmk_host_list", "n1"}, {"ip", "10.0.9.1"}});
  auto from = cib_with(device + dummy("a"),
                       R"(<rsc_location id="l1" rsc="f" node="n1" score="-INFINITY"/>
                          <rsc_location id="l2" rsc="a" node="n2" score="5"/>)",
                       option("have-watchdog", "true"));
  auto back = cib::cib_of(drafted(from).cluster, {}, &from);
  REQUIRE(back.locations.size() == 2);
  CHECK(back.locations[0]["rsc"] == "a");
  CHECK(back.locations[1]["rsc"] == "f");
  CHECK(back.locations[1]["node"] == "n1");
  CHECK(simulate::from_cib(back, stamp{std::chrono::seconds{1'700'000'000}}).input.settings.watchdog);
}

} // namespace troupe::pacemaker::import_cib::import_test
