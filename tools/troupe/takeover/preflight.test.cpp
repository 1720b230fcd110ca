#include "tools/troupe/takeover/check_results.hpp"
#include "tools/troupe/takeover/conversion.hpp"
#include "tools/troupe/takeover/forecast.hpp"
#include "tools/troupe/takeover/framing.hpp"

#include <doctest/doctest.h>

namespace troupe::cli::takeover::preflight_test {

using namespace std::chrono_literals;
using names = std::vector<std::string>;
using actions = std::vector<planned_action>;

const stamp today{1'800'000'000s};

// db prefers n1, and has failed there. web has failed there too, and prefers n2.
const std::string failed_over = R"(<cib validate-with="pacemaker-3.7"><configuration><crm_config/>
  <nodes><node id="1" uname="n1"/><node id="2" uname="n2"/></nodes><resources>
  <primitive id="db" class="ocf" provider="heartbeat" type="Dummy"><meta_attributes id="m">
  <nvpair id="m1" name="migration-threshold" value="2"/><nvpair id="m2" name="failure-timeout" value="600s"/>
  </meta_attributes></primitive><primitive id="web" class="ocf" provider="heartbeat" type="Dummy"/></resources>
  <constraints><rsc_location id="a" rsc="db" node="n1" score="100"/><rsc_location id="b" rsc="web" node="n2" score="100"/>
  </constraints></configuration><status>
  <node_state id="1" uname="n1"><transient_attributes id="1"><instance_attributes id="s">
  <nvpair id="s1" name="fail-count-db#monitor_10000" value="1"/><nvpair id="s2" name="fail-count-db#stop_0" value="1"/>
  <nvpair id="s3" name="last-failure-db#stop_0" value="1799999900"/>
  <nvpair id="s4" name="fail-count-web#start_0" value="INFINITY"/>
  </instance_attributes></transient_attributes></node_state></status></cib>)";

config::cluster two_nodes() {
  const auto* corosync = "nodelist {\nnode {\nname: n1\nring0_addr: 10.0.0.1\n}\n"
                         "node {\nname: n2\nring0_addr: 10.0.0.2\n}\n}\n";
  return convert({failed_over, corosync, today, [](const std::string& name) { return result<std::string>(name); }})
      .cluster;
}

names subjects(const std::vector<blocker>& all) {
  names out;
  for (const auto& b : all) out.push_back(b.subject);
  return out;
}

TEST_CASE("fail counts that reach the threshold become bans until their failure-timeout") {
  const auto counts = fail_count_attributes(failed_over);
  const failure_ban db{"db", "n1", false, 1'800'000'500}, web{"web", "n1"};
  CHECK(failure_bans(counts, two_nodes(), today) == std::vector{db, web});
  CHECK(failure_bans(counts, two_nodes(), today + 500s) == std::vector{web});
  CHECK(failure_bans({counts.front()}, two_nodes(), today).empty());
}

TEST_CASE("Troupe's failures become Pacemaker's fail counts") {
  const node_name n1{"n1"};
  const auto reboot = command::lifetime::reboot;
  const std::vector<console::failure_line> failures{{resource_name{"db"}, n1, 2, today},
                                                    {resource_name{"web"}, n1, 1, today, 1, {}, 1}};
  CHECK(fail_count_attributes(failures) == attribute_list{{n1, reboot, "fail-count-db#monitor_0", "2"},
                                                          {n1, reboot, "last-failure-db#monitor_0", "1800000000"},
                                                          {n1, reboot, "fail-count-web#start_0", "INFINITY"},
                                                          {n1, reboot, "last-failure-web#start_0", "1800000000"}});
}

TEST_CASE("the forecast of a takeover keeps only the bans that prevent an action") {
  forecast_input input{.configuration = two_nodes(), .now = today};
  for (const char* name : {"db", "web"}) input.instances[{name, "n2"}] = running_instance(false);
  CHECK(forecast_takeover(input).actions == actions{{"stop", "db", "n2"}, {"start", "db", "n1"}});

  input.bans = failure_bans(fail_count_attributes(failed_over), input.configuration, today);
  const auto forecast = forecast_takeover(input);
  CHECK(forecast.actions.empty());
  CHECK(forecast.bans == std::vector{input.bans.at(0)});

  input.instances.erase({"web", "n2"});
  CHECK(forecast_takeover(input).actions == actions{{"start", "web", "n2"}});
}

TEST_CASE("a probe must find what Pacemaker runs, and nothing else") {
  const auto* status = R"(<crm_mon><resources><clone><resource id="db:0" role="Master"><node name="n1"/></resource>
    </clone><resource id="web" role="Stopped"/></resources></crm_mon>)";
  const auto known = pacemaker_instances(status, two_nodes());
  const auto with = [&](const char* name, const char* node, const instance_state& state) {
    auto probed = known;
    probed[{name, node}] = state;
    return subjects(probe_blockers(known, probed));
  };
  const instance_state failed{command::finding::failed, 5};
  CHECK(with("db", "n1", running_instance(true)).empty());
  CHECK(with("db", "n1", running_instance(false)) == names{"db"});
  CHECK(with("db", "n1", {}) == names{"db"});
  CHECK(with("db", "n1", failed) == names{"db"});
  CHECK(with("web", "n2", running_instance(false)) == names{"web"});
  CHECK(with("web", "n2", failed).empty());
  CHECK(with("new", "n2", running_instance(false)).empty());
}

TEST_CASE("a node needs one fencing level whose devices all work from one other node") {
  config::cluster c;
  for (const char* name : {"bmc", "left", "right"}) {
    c.devices.emplace_back().name.text = name;
    c.devices.back().targets = {node_name{"n1"}};
    c.devices.back().level = c.devices.size() == 1 ? 1 : 2;
  }
  std::vector<device_result> results{{"bmc", "n2", "n1", "down"}, {"left", "n2", "n1", ""}, {"right", "n3", "n1", ""}};
  CHECK(subjects(judge_devices(c, results).blockers) == names{"n1"});
  results.push_back({"right", "n2", "n1", ""});
  CHECK(judge_devices(c, results).blockers.empty());
  CHECK(judge_devices(c, results).warnings.size() == 1);
}

TEST_CASE("a node needs one address that each other node reaches by both protocols") {
  std::vector<port_result> results{{"n1", "n2", {"10.0.0.1", 5410}, false, true}};
  const auto closed = judge_ports(results, false).blockers;
  REQUIRE(subjects(closed) == names{"n1"});
  CHECK(closed[0].text.find("firewall-cmd --permanent --add-service=troupe") != std::string::npos);
  results.push_back({"n1", "n2", {"10.1.0.1", 5410}, true, true});
  CHECK(judge_ports(results, false).blockers.empty());
  CHECK(judge_ports(results, false).warnings.size() == 1);
}

TEST_CASE("what a login prints is not part of a script's output") {
  const std::string begins(output_begins), ends(output_ends);
  CHECK(framed_output("Welcome" + begins + "a\nb" + ends + "Goodbye\n") == "a\nb");
  CHECK(framed_output(begins + ends) == "");
  CHECK_FALSE(framed_output("Welcome" + begins + "a"));
}

} // namespace troupe::cli::takeover::preflight_test
