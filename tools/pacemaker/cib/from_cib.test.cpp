// How a CIB becomes the scheduler's input.
#include "tools/pacemaker/cib/cib_fixture.hpp"
#include "tools/pacemaker/transition/schedule.hpp"

namespace troupe::pacemaker::simulate::from_cib_test {

using namespace cib_fixture;

TEST_CASE("options: of an old schema one says whether resources are managed, unless they say so themselves") {
  for (std::string schema : {"pacemaker-1.2", "pacemaker-3.0", "none"}) {
    auto text = text_of({.resources = primitive("x", "D", meta("is-managed", "true")),
                         .options = nvpair("is-managed-default", "false")});
    text.replace(text.find("<cib"), 4, "<cib validate-with=\"" + schema + "\"");
    auto i = imported_from(text);
    CHECK(named(i, "a").managed == (schema != "pacemaker-1.2"));
    CHECK(named(i, "x").managed);
  }
}

TEST_CASE("import: a colocation set becomes pairs, each member with the one before it") {
  auto i =
      read(R"(<rsc_colocation id="s" score="INFINITY"><resource_set id="s1"><resource_ref id="a"/><resource_ref id="b"/>
    <resource_ref id="c"/></resource_set></rsc_colocation>)");
  REQUIRE(i.input.colocations.size() == 2);
  CHECK(i.input.resources[i.input.colocations[1].dependent].name == "c");
  CHECK(i.input.resources[i.input.colocations[1].primary].name == "b");
}

TEST_CASE("import: order sets are met at their ends only if it is written that they are sequential") {
  auto orders = [](const std::string& before, const std::string& after) {
    auto i = read("<rsc_order id=\"o\"><resource_set id=\"s1\"" + before +
                  "><resource_ref id=\"a\"/></resource_set><resource_set id=\"s2\"" + after +
                  "><resource_ref id=\"b\"/><resource_ref id=\"c\"/></resource_set></rsc_order>");
    std::string text;
    for (auto& o : i.input.orders) text += i.input.resources[o.first].name + i.input.resources[o.then].name + " ";
    for (auto& o : i.input.any_of_orders) text += "any " + std::to_string(o.then.size());
    return text;
  };
  CHECK(orders("", "") == "bc ab ac ");
  CHECK(orders("", " sequential=\"true\"") == "bc ab ");
  CHECK(orders("", " sequential=\"false\"") == "ab ac ");
  CHECK(orders(" require-all=\"false\"", " sequential=\"true\"") == "bc any 2");
}

TEST_CASE("import: a constraint on a tag of what is cloned is about the clone, once a node has reported it") {
  small_cib c{.constraints = located("t", "n2", "7"),
              .resources = R"(<clone id="cl"><primitive id="in" class="ocf" provider="p" type="D"/></clone>)",
              .configuration = R"(<tags><tag id="t"><obj_ref id="in"/><obj_ref id="a"/></tag></tags>)"};
  auto i = read_cib(c);
  REQUIRE(i.input.locations.size() == 1);
  CHECK(i.input.resources[i.input.locations[0].what].name == "a");
  c.on_n1 = reported("in", "D", op("in", "monitor", "0", "7"));
  i = read_cib(c);
  REQUIRE(i.input.locations.size() == 2);
  CHECK(i.input.resources[i.input.locations[0].what].name == "cl");
  CHECK(i.input.resources[i.input.locations[1].what].name == "a");
}

TEST_CASE("import: a constraint on what does not exist is said and left out") {
  auto i = read(R"(<rsc_order id="o" first="a" then="ghost"/>)");
  CHECK(i.input.orders.empty());
  REQUIRE(i.warnings.size() == 1);
  CHECK(i.warnings[0].find("ghost") != std::string::npos);
}

TEST_CASE("import: a score taken from an attribute is 0 if it is no number, and forbids the node that lacks it") {
  auto text = text_of({.constraints = R"(<rsc_location id="l" rsc="a"><rule id="r" score-attribute="speed">
    <expression id="e" attribute="#uname" operation="defined"/></rule></rsc_location>)"});
  text.replace(
      text.find(R"(uname="n1"/>)"), 12,
      R"(uname="n1"><instance_attributes id="i"><nvpair id="v" name="speed" value="fast"/></instance_attributes></node>)");
  auto i = imported_from(text);
  REQUIRE(i.input.locations.size() == 2);
  CHECK(i.input.locations[0].weight.value() == 0);
  CHECK(i.input.locations[1].weight == score::minus_infinity());
}

TEST_CASE("import: without addresses of their own, replicas with something inside are one per host") {
  auto of_bundle = [](std::string network) {
    auto i = read_cib({.resources = box(primitive("in", "D"), "replicas=\"2\" replicas-per-host=\"2\"",
                                        "control-port=\"3121\" " + network)});
    REQUIRE(i.input.bundles.size() == 1);
    return std::pair{i.input.bundles[0].per_host, i.input.resources[i.input.bundles[0].clone].unique};
  };
  CHECK(of_bundle("") == std::pair{1u, false});
  CHECK(of_bundle(with_addresses) == std::pair{2u, true});
}

TEST_CASE("import: the defaults of operations count for what is no longer configured") {
  auto i = read_cib({.on_n1 = reported("old", "D", op("old", "start", "0", "1")),
                     .configuration = "<op_defaults>" + meta("on-fail", "block") + "</op_defaults>"});
  auto& old = named(i, "old");
  REQUIRE(!old.operations.empty());
  CHECK(old.operations[0].failure == pacemaker::on_fail::block);
  CHECK(old.operations[0].by_default);
}

TEST_CASE("import: what is no longer configured has the defaults of resources, but for what it is to become") {
  for (bool managed : {true, false}) {
    auto i = read_cib({.on_n1 = started("old"),
                       .configuration = "<rsc_defaults>" + meta("is-managed", managed ? "true" : "false") +
                                        meta("target-role", "Stopped") + "</rsc_defaults>"});
    CHECK(named(i, "old").target == pacemaker::role::unknown);
    CHECK(summary_of(i).empty() == !managed);
  }
}

TEST_CASE("import: what ran alone before it became an instance is stopped where it runs") {
  const std::string in = R"(<primitive id="in" class="ocf" provider="p" type="D"/>)";
  for (auto& around : {"<clone id=\"cl\">" + meta("globally-unique", "true") + in + "</clone>",
                       box(in, "replicas=\"1\"", with_addresses)}) {
    auto i = read_cib({.resources = around, .on_n1 = started("in")});
    CHECK(does(i, "Stop       in ( n1 )"));
    CHECK(does(i, "Start      in:0 ("));
  }
}

TEST_CASE("import: what is said of a guest counts only while it is up, or if fencing makes sure of it") {
  auto link = started("far", "remote");
  link.replace(link.find("\"p\""), 3, "\"pacemaker\"");
  for (bool up : {true, false})
    for (bool fencing : {true, false}) {
      auto i = read_cib({.resources = way_to_far,
                         .on_n1 = up ? started("box", "V") + link : "",
                         .states = state_behind("far", "", nvpair("standby", "true")),
                         .fencing = fencing});
      auto far = std::find_if(i.input.nodes.begin(), i.input.nodes.end(), [](auto& n) { return n.name == "far"; });
      REQUIRE(far != i.input.nodes.end());
      CHECK(far->standby == (up || fencing));
    }
}

TEST_CASE("import: a guest's connection may migrate only if that is said") {
  auto may = [](const std::string& more) {
    auto i = behind(primitive("box", "V", meta("remote-node", "far") + more), "");
    return named(i, "far").allow_migrate;
  };
  CHECK_FALSE(may(""));
  CHECK_FALSE(may(meta("allow-migrate", "true")));
  CHECK(may(meta("remote-allow-migrate", "true")));
}

TEST_CASE("import: failures are counted under the names of the cluster's feature set") {
  for (std::string version : {"3.0.12", "3.0.13", "3.1", "4"}) {
    auto text = text_of({});
    text.replace(text.find("3.16.2"), 6, version);
    text.replace(
        text.find("/><node_state"), 2,
        R"(><transient_attributes id="1"><instance_attributes id="t"><nvpair id="o" name="fail-count-a" value="3"/>
                 <nvpair id="n" name="fail-count-a#start_0" value="5"/></instance_attributes></transient_attributes></node_state>)");
    auto i = imported_from(text);
    REQUIRE(i.input.failures.size() == 1);
    CHECK(i.input.failures[0].count == (version == "3.0.12" ? 3 : 5));
  }
}

TEST_CASE("import: the version that wrote a CIB shows in its feature set, its schema, or an option's name") {
  auto rules_of = [](const std::string& attributes, const std::string& option, const terms& how = {}) {
    auto cib = cib::parse("<cib " + attributes +
                          "><configuration><crm_config><cluster_property_set id=\"o\"><nvpair "
                          "id=\"n\" name=\"" +
                          option +
                          "\" value=\"true\"/></cluster_property_set></crm_config>"
                          "</configuration></cib>");
    REQUIRE(cib);
    return from_cib(*cib, stamp{}, how).input.settings.by;
  };
  using pacemaker::rules;
  CHECK(rules_of("", "stonith-enabled") == rules::v2_1);
  CHECK(rules_of("", "fencing-enabled") == rules::v3_0);
  CHECK(rules_of("crm_feature_set=\"3.16.2\"", "stonith-enabled") == rules::v2_1);
  CHECK(rules_of("crm_feature_set=\"3.17.4\"", "stonith-enabled") == rules::v2_1_6);
  CHECK(rules_of("crm_feature_set=\"3.20.0\"", "stonith-enabled") == rules::v3_0);
  CHECK(rules_of("validate-with=\"pacemaker-4.0\"", "stonith-enabled") == rules::v3_0);
  CHECK(rules_of("crm_feature_set=\"3.20.0\"", "stonith-enabled", {.by = rules::v2_1}) == rules::v2_1);
}

TEST_CASE("import: newer versions write since when a node takes part; who joins for too long is fenced") {
  auto text = text_of({.resources = R"(<primitive id="st" class="stonith" type="fence_x"/>)",
                       .options = nvpair("node-pending-timeout", "5min"),
                       .fencing = true});
  text.replace(text.find("in_ccm=\"true\" crmd=\"online\""), 27, "in_ccm=\"1000\" crmd=\"1000\"");
  auto second = text.find("<node_state id=\"2\"");
  text.replace(second, text.find("/>", second) - second, R"(<node_state id="2" uname="n2" in_ccm="1000" crmd="0")");
  for (int now : {1299, 1300}) {
    auto cib = cib::parse(text);
    REQUIRE(cib);
    auto i = from_cib(*cib, stamp{std::chrono::seconds{now}});
    CHECK(does(i, "Start      a ( n1 )"));
    CHECK(does(i, "Fence (reboot) n2") == (now == 1300));
  }
}

TEST_CASE("import: what is in a bundle's containers is promotable if the bundle is") {
  for (std::string said : {"true", "false"}) {
    auto i = read_cib({.resources = box(primitive("in", "D") + meta("promotable", said))});
    CHECK(named(i, "box-clone").promotable == (said == "true"));
  }
}

TEST_CASE("import: of what is to be promoted only OCF agents are used") {
  auto i = read_cib({.resources = "<clone id=\"cl\">" + meta("promotable", "true") +
                                  R"(<group id="g"><primitive id="in" class="ocf" provider="p" type="D"/>
                              <primitive id="unit" class="systemd" type="U"/></group></clone>)"});
  CHECK(named(i, "g").children.size() == 1);
  REQUIRE(i.warnings.size() == 1);
  CHECK(i.warnings[0] == "unit (systemd) cannot be promoted, but cl is promotable: ignored");
}

TEST_CASE("import: a record may have another name than its resource's") {
  auto record = op("a", "monitor", "10000", "1");
  auto other = record;
  record.replace(record.find("amonitor10000"), 13, "a_monitor_10000");
  other.replace(other.find("amonitor10000"), 13, "g-a_monitor_10000");
  auto i = read_cib({.on_n1 = reported("a", "D", record + other)});
  REQUIRE(i.input.histories.size() == 1);
  REQUIRE(i.input.histories[0].operations.size() == 2);
  CHECK(i.input.histories[0].operations[0].own_name);
  CHECK_FALSE(i.input.histories[0].operations[1].own_name);
}

} // namespace troupe::pacemaker::simulate::from_cib_test
