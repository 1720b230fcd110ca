#include "tools/troupe/takeover/cib_commands.hpp"
#include "tools/troupe/takeover/conversion.hpp"

#include <doctest/doctest.h>

namespace troupe::cli::takeover::core_test {

using command::lifetime;
using lines = std::vector<std::string>;

std::string cib_with(const std::string& resources, const std::string& constraints = {}) {
  return R"(<cib validate-with="pacemaker-3.2"><configuration><crm_config><cluster_property_set id="o">
    <nvpair id="o1" name="maintenance-mode" value="yes"/><nvpair id="o2" name="db_REPL_INFO" value="n1"/>
    </cluster_property_set></crm_config><nodes><node id="1" uname="n1"><instance_attributes id="a">
    <nvpair id="a1" name="standby" value="on"/><nvpair id="a2" name="rack" value="7"/></instance_attributes></node>
    <node id="2" uname="n2"/>
    </nodes><resources><master id="ms"><primitive id="db" class="ocf" provider="heartbeat" type="redis"/></master>)" +
         resources + "</resources><constraints>" + constraints + R"(</constraints></configuration><status>
    <node_state id="1" uname="n1"><transient_attributes id="1"><instance_attributes id="s">
    <nvpair id="s1" name="master-db" value="10"/><nvpair id="s2" name="fail-count-db#start_0" value="1"/>
    <nvpair id="s3" name="#feature-set" value="3"/></instance_attributes></transient_attributes></node_state>
    </status></cib>)";
}

conversion converted(const std::string& cib) {
  return convert({cib, "nodelist {\nnode {\nname: n1\nring0_addr: n1.example\n}\n}\n", {}, [](const std::string&) {
                    return result<std::string>("10.0.0.1");
                  }});
}

lines kinds(const std::vector<blocker>& all) {
  lines out;
  for (const auto& b : all) out.push_back(b.kind + " " + b.subject);
  return out;
}

TEST_CASE("the runtime state has the agents' data and standby, but not Pacemaker's bookkeeping") {
  const auto state = runtime_state_of(cib_with(""), {});
  const node_name n1{"n1"};
  CHECK(state.attributes == std::vector<command::attribute_item>{{{}, lifetime::forever, "db_REPL_INFO", "n1"},
                                                                 {n1, lifetime::forever, "rack", "7"},
                                                                 {n1, lifetime::reboot, "master-db", "10"}});
  REQUIRE(state.directives.size() == 1);
  CHECK(state.directives[0].kind == command::directive_kind::standby);
  CHECK_FALSE(is_transferable({{}, lifetime::forever, "ticket:site"}));
}

TEST_CASE("a merge keeps what the destination has changed") {
  const auto item = [](const char* name, std::optional<std::string> value) {
    return command::attribute_item{{}, lifetime::forever, name, std::move(value)};
  };
  CHECK(changes_to_merge({item("both", "1"), item("gone", "1"), item("hook", "SOK")},
                         {item("both", "2"), item("hook", "SOK"), item("new", "2")},
                         {item("both", "3"), item("gone", "1"), item("hook", "SFAIL")}) ==
        attribute_list{item("gone", {}), item("new", "2")});
}

TEST_CASE("the converted configuration keeps only the attributes that it refers to") {
  const auto c = converted(cib_with("")).cluster;
  CHECK(c.attributes.empty());
  CHECK(c.nodes.at(0).attributes.empty());
  CHECK(c.nodes.at(0).addresses.at(0).host == "10.0.0.1");
  CHECK(c.resources.at(0).managed);
  const auto* rule = R"(<rsc_location id="l" rsc="ms"><rule id="r" score="5">
    <expression id="e" attribute="rack" operation="defined"/></rule></rsc_location>)";
  CHECK(converted(cib_with("", rule)).cluster.nodes.at(0).attributes == config::parameters{{"rack", "7"}});
}

TEST_CASE("booth, storage fencing and cibsecret block a takeover") {
  const auto cib = cib_with(R"(<primitive id="b" class="ocf" provider="pacemaker" type="booth-site">
    <instance_attributes id="i"><nvpair id="i1" name="config" value="lrm://"/></instance_attributes></primitive>
    <primitive id="disk" class="stonith" type="fence_scsi"><instance_attributes id="d">
    <nvpair id="d1" name="devices" value="/dev/disk/by-id/x"/></instance_attributes></primitive>)",
                            R"(<rsc_ticket id="t" rsc="ms" ticket="T"/>)");
  CHECK(kinds(converted(cib).blockers) == lines{"booth T", "storage-fencing disk", "cib-secret b"});
}

TEST_CASE("a takeover must not lose all fencing") {
  const auto cib = cib_with(R"(<primitive id="old" class="stonith" type="external/unknown"/>)");
  CHECK(kinds(converted(cib).blockers) == lines{"fencing-missing old"});
}

TEST_CASE("Pacemaker's status can block a takeover") {
  const auto* status = R"(<crm_mon><summary><current_dc name="n1" with_quorum="false"/></summary><nodes>
    <node name="n1" online="true" type="member"/><node name="n3" online="false" type="member"/>
    <node name="r" online="true" type="remote"/></nodes><resources><bundle id="box"/>
    <resource id="power" resource_agent="stonith:fence_x" active="true"/><resource id="old" active="true"/>
    <clone><resource id="db:0" active="true" failed="true"/></clone></resources></crm_mon>)";
  CHECK(kinds(status_blockers(status, converted(cib_with("")).cluster)) ==
        lines{"no-quorum n1", "node-offline n3", "remote-node r", "bundle box", "resource-failed db:0",
              "node-missing n3", "resource-missing old"});
}

TEST_CASE("a request applies to the clone, with the role names of the CIB's schema") {
  runtime_state wanted;
  wanted.directives = {{.kind = command::directive_kind::target_role, .subject = "db", .role = config::role::started}};
  CHECK(request_commands(cib_with(""), {}, wanted) ==
        lines{"crm_resource --resource='ms' --meta --set-parameter=target-role --parameter-value=Slave"});
}

} // namespace troupe::cli::takeover::core_test
