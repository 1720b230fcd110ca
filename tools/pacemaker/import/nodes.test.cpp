// What a CIB says of its nodes beside their names, and of what goes with that.
#include "tools/pacemaker/import/cib_of.hpp"
#include "tools/pacemaker/import/drafted.hpp"

namespace troupe::pacemaker::import_cib::import_test {

static std::string with_sets(const std::string& id, const std::string& meta, const std::string& uses = {}) {
  return R"(<primitive id=")" + id + R"(" class="ocf" provider="heartbeat" type="Dummy"><meta_attributes id=")" + id +
         R"(-m">)" + meta + R"(</meta_attributes><utilization id=")" + id + R"(-u">)" + uses +
         "</utilization></primitive>";
}

static bool anything_differs(const draft& d) {
  return std::ranges::any_of(d.notes, &note::differs);
}

TEST_CASE("remote nodes are light ones, and a guest runs in its machine") {
  auto d = drafted(cib_with(R"(<primitive id="far" class="ocf" provider="pacemaker" type="remote"/>)" +
                                with_sets("vm", option("remote-node", "shop")) + db + fence("all", "fence_xvm", {}),
                            R"(<rsc_location id="l" rsc="db" node="shop" score="5"/>)"));
  CHECK_FALSE(anything_differs(d));
  REQUIRE(d.cluster.nodes.size() == 4);
  CHECK((d.cluster.nodes[2].light && d.cluster.nodes[2].runs_in.empty()));
  CHECK(d.cluster.nodes[2].always_fence);
  CHECK_FALSE(d.cluster.nodes[3].always_fence);
  CHECK(d.cluster.nodes[3].runs_in.text == "vm");
  CHECK(d.cluster.resources.size() == 2);
  CHECK(d.cluster.locations.at(0).node.text == "shop");
  CHECK(d.cluster.devices.at(0).targets == std::vector{node_name{"far"}, node_name{"n1"}, node_name{"n2"}});
}

TEST_CASE("the agents of OpenStack instance HA become one evacuation resource") {
  auto d = drafted(cib_with(R"(<primitive id="far" class="ocf" provider="pacemaker" type="remote"/>
      <primitive id="evacuate" class="ocf" provider="openstack" type="NovaEvacuate"/>
      <clone id="waits"><primitive id="wait" class="ocf" provider="openstack" type="nova-compute-wait"/></clone>)" +
                            fence("all", "fence_xvm", {}) + fence("nova", "fence_compute", {})));
  CHECK(anything_differs(d));
  REQUIRE(d.cluster.resources.size() == 1);
  CHECK(d.cluster.resources[0].agent == config::agent_ref{"ocf", "troupe", "nova-evacuate"});
  CHECK(d.cluster.devices.size() == 1);
  CHECK(d.cluster.nodes.at(0).attributes.empty());
  CHECK(d.cluster.nodes.at(2).evacuate);
}

TEST_CASE("what hangs on the connection to a remote node differs") {
  auto d = drafted(cib_with(R"(<primitive id="far" class="ocf" provider="pacemaker" type="remote"/>)" + db,
                            R"(<rsc_order id="o" first="far" then="db"/>)"));
  CHECK(notes(d).find("differs: remote node: o: db will not wait for the remote node") != std::string::npos);
}

TEST_CASE("utilization comes along where a strategy uses it, and health with its colours") {
  auto big = with_sets("db", option("allow-unhealthy-nodes", "true"), option("cpu", "4"));
  CHECK(drafted(cib_with(big)).cluster.resources.at(0).uses.empty());
  auto d = drafted(
      cib_with(big, {}, option("placement-strategy", "minimal") + option("node-health-strategy", "only-green")));
  CHECK(notes(d) == "");
  CHECK(d.cluster.placement == config::placement_policy::packed);
  CHECK(d.cluster.resources.at(0).uses == config::amounts{{"cpu", 4}});
  CHECK(d.cluster.resources.at(0).any_health);
  CHECK(d.cluster.health->yellow.must_not());
}

TEST_CASE("orders that count, or only keep apart in time; and what is not looked for") {
  auto d = drafted(
      cib_with(R"(<clone id="c"><meta_attributes id="m">)" + option("clone-min", "2") + "</meta_attributes>" + db +
                   "</clone>" + dummy("a") + dummy("b") + dummy("web"),
               R"(<rsc_order id="o1" first="c" then="web"/><rsc_order id="o2" first="a" then="b" kind="Serialize"/>
      <rsc_order id="o3"><resource_set id="s1" sequential="false" require-all="false"><resource_ref id="a"/>
        <resource_ref id="b"/></resource_set><resource_set id="s2"><resource_ref id="web"/></resource_set></rsc_order>
      <rsc_location id="l" rsc="a" node="n2" score="-INFINITY" resource-discovery="never"/>)"));
  CHECK(notes(d) == "");
  CHECK(d.cluster.orders.at(0).at_least == 2);
  CHECK(d.cluster.orders.at(1).kind == config::order_kind::serial);
  CHECK(d.cluster.orders.at(2).or_first == std::vector<std::string>{"b"});
  CHECK_FALSE(d.cluster.locations.at(0).look);
}

using lines = std::vector<std::string>;

lines orders_of(const draft& d) {
  lines all;
  for (auto& o : d.cluster.orders)
    all.push_back(std::string(name_of(o.first_action)) + " " + o.first + ", " + std::string(name_of(o.then_action)) +
                  " " + o.then + (o.symmetrical ? ", and back" : "") +
                  (o.kind == config::order_kind::mandatory ? "" : ": " + std::string(name_of(o.kind))));
  return all;
}

TEST_CASE("of two orders of the same two nothing is lost") {
  auto orders = [](const std::string& one, const std::string& other) {
    auto both = R"(<rsc_order id="o" first="a" then="b" )" + one + R"(/><rsc_order id="p" )" + other + "/>";
    return orders_of(drafted(cib_with(dummy("a") + dummy("b"), both)));
  };
  std::string one_way = R"(symmetrical="false")";
  CHECK(orders(one_way, R"(first="b" then="a" first-action="stop")") == lines{"start a, start b, and back"});
  CHECK(orders(one_way, R"(first="a" then="b" kind="Optional")") ==
        lines{"start a, start b", "stop b, stop a: optional"});
  CHECK(orders(R"(kind="Optional")", R"(first="a" then="b" )" + one_way) ==
        lines{"start a, start b", "stop b, stop a: optional"});
  CHECK(orders(R"(kind="Serialize")", R"(first="a" then="b")") == lines{"start a, start b, and back"});
}

TEST_CASE("what is in a container that is no guest is with it, and comes after it") {
  auto inside = R"(<primitive id="b" class="ocf" provider="heartbeat" type="Dummy"><meta_attributes id="m">)" +
                option("container", "a") + "</meta_attributes></primitive>";
  auto d = drafted(cib_with(dummy("a") + inside));
  CHECK(orders_of(d) == lines{"start a, start b, and back"});
  CHECK(d.cluster.colocations == std::vector<config::colocation>{{"b", {}, "a", {}}});
}

TEST_CASE("a clone of no instances still holds back what needs it, and with no promoted one it is not promoted") {
  auto clone = [](const std::string& meta) {
    auto text = R"(<clone id="c"><meta_attributes id="m">)" + meta + "</meta_attributes>" + dummy("a") + "</clone>";
    return drafted(cib_with(text + dummy("b"), R"(<rsc_order id="o" first="c" then="b"/>)"));
  };
  auto none = clone(option("clone-max", "0"));
  CHECK(none.cluster.resources.at(0).target == config::role::stopped);
  CHECK(orders_of(none) == lines{"start a, start b, and back"});
  auto replicas = clone(option("promotable", "true") + option("promoted-max", "0"));
  CHECK(replicas.cluster.resources.at(0).target == config::role::started);
}

TEST_CASE("the reverse of an order of stops is written out") {
  auto orders = [](const std::string& actions) {
    auto order = R"(<rsc_order id="o" first="a" then="b" )" + actions + "/>";
    return orders_of(drafted(cib_with(dummy("a") + dummy("b"), order)));
  };
  CHECK(orders(R"(first-action="stop" then-action="stop")") == lines{"start b, start a, and back"});
  CHECK(orders(R"(first-action="stop" then-action="stop" symmetrical="false")") == lines{"stop a, stop b"});
  CHECK(orders(R"(first-action="stop" then-action="start")") == lines{"stop a, start b", "stop b, start a"});
}

TEST_CASE("a recipient with options of his own has an alert of his own") {
  auto d = drafted(cib_with(db, {}, {}, {},
                            R"(<alerts><alert id="mail" path="/m"><recipient id="r" value="boss">
      <meta_attributes id="m">)" +
                                option("timeout", "5s") + R"(</meta_attributes></recipient>
      <recipient id="s" value="me"/></alert></alerts>)"));
  CHECK(d.notes.size() == 1); // about the rights of hacluster
  CHECK(d.cluster.alerts.at(0).recipients == std::vector<std::string>{"me"});
  CHECK(d.cluster.alerts.at(1).recipients == std::vector<std::string>{"boss"});
  CHECK(d.cluster.alerts.at(1).timeout == std::chrono::seconds{5});
}

TEST_CASE("what was of the class service is not taken for another agent when it is compared") {
  auto from = cib_with(R"(<primitive id="a" class="service" type="nginx"/>)");
  auto d = drafted(from);
  CHECK(d.cluster.resources.at(0).agent.standard == "systemd");
  CHECK(cib::cib_of(d.cluster, {}, &from).resources.at(0).standard == "service");
}

} // namespace troupe::pacemaker::import_cib::import_test
