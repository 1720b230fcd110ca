#include "actors/cluster/reports/trouble_attributes.hpp"
#include "actors/cluster/testing/storage_script.hpp"
#include "actors/console/findings/finders.hpp"
#include "actors/console/findings/status.hpp"
#include "messages/findings/testing.hpp"

#include <doctest/doctest.h>

#include <functional>

namespace troupe::console_weakness_test {

using namespace troupe::console;
using cluster::test::script;
using command::directive_kind;
using lines = std::vector<std::string>;
using namespace std::chrono_literals;

// Three nodes; db runs on n1, and may run on each.
struct shop : script {
  explicit shop(const config::cluster& c = only_db())
    : script(c) {
    for (auto name : {"n1", "n2", "n3"}) {
      join(name);
      probe(name, "db");
    }
    to("n1");
  }
  static config::cluster only_db() {
    auto c = cluster::test::three_nodes();
    c.resources.resize(1);
    c.resources[0].monitors = {{10s, 20s, {}}};
    config::fence_device power;
    power.name = device_name{"power"};
    power.targets = {node_name{"n1"}, node_name{"n2"}, node_name{"n3"}};
    c.devices = {power};
    return c;
  }
  void place(const char* node) {
    REQUIRE(say(command::assigned{{{resource_name{"db"}, {{node_name{node}, 0, config::role::started}}}}}) ==
            refusal::none);
  }
  void to(const char* node) { place(node), run("db", node); }
  void fails_to_start_on(const char* node, int exit_code) {
    stop("db", "n1");
    done("db", "n1");
    place(node);
    start("db", node);
    done("db", node, command::act_end::failed, exit_code);
    stop("db", node);
    done("db", node);
    to("n1");
  }
  void leave(const char* node) {
    REQUIRE(say(command::node_left{node_name{node}, session(node)}, node) == refusal::none);
  }
  void standby(const char* node, const char* by) {
    command::directive d{.kind = directive_kind::standby, .subject = node};
    REQUIRE((std::string(by) == node ? say(d, by) : operator_says(d)) == refusal::none);
  }
  void note(const char* node, const char* name, const char* value) {
    REQUIRE(say(command::attributes{{{node_name{node}, command::lifetime::reboot, name, value}}}, node) ==
            refusal::none);
  }
  std::vector<finding> found() {
    auto all = whole_status(s, clock).findings;
    std::erase_if(all, [](const finding& f) { return urgency_of(f) == urgency::progress && !f.resource.empty(); });
    return all;
  }
  lines told() {
    lines all;
    for (auto& f : found()) all.push_back(signature_of(f) + (f.cause.empty() ? "" : ": " + f.cause));
    return all;
  }
};

TEST_CASE("who lacks a ticket is told of with the way to grant it") {
  auto config = shop::only_db();
  config.tickets = {{"berlin", "db"}};
  shop c(config);
  CHECK(c.told().at(0).starts_with("active-without-ticket berlin [db]"));
  c.stop("db", "n1");
  c.done("db", "n1");
  CHECK(c.told() == lines{"ticket-not-granted berlin [db]"});
  c.say(command::attributes{{{{}, command::lifetime::forever, "ticket:berlin", "granted"}}});
  CHECK(c.told().empty());
}

struct situation {
  const char* what;
  std::function<void(shop&)> arrange;
  lines told;
};

const std::string last_one = "no-failover-node n1 db [db]";

std::string cannot(const std::string& node) {
  return "resource-cannot-run " + node + " db";
}

const std::vector<situation> situations{
    {"all is as configured", [](shop&) {}, {}},
    {"a node is back, and behind its gate",
     [](shop& c) {
       c.lose("n3"), c.attempt("n3"), c.prove("n3"), c.join("n3", 2);
       c.clock += 2500ms;
       CHECK(c.found().at(0).time == 8s);
     },
     {"late-fencing-possible n3"}},
    {"a node that a late power-off may hit can still take over",
     [](shop& c) { c.lose("n3"), c.attempt("n3"), c.prove("n3"), c.join("n3", 2), c.probe("n3", "db"), c.leave("n2"); },
     {"late-fencing-possible n3"}},
    {"an agent has said that it can do nothing there", [](shop& c) { c.fails_to_start_on("n2", 5); }, {cannot("n2")}},
    {"a start has failed, and is tried there last",
     [](shop& c) { c.fails_to_start_on("n2", 1); },
     {"node-avoided n2 db"}},
    {"after a cleanup all is well",
     [](shop& c) {
       c.fails_to_start_on("n2", 5);
       c.operator_says(command::cleanup{resource_name{"db"}, {}});
     },
     {}},
    {"it may run on none of the others: one more loss stops it",
     [](shop& c) { c.fails_to_start_on("n2", 5), c.fails_to_start_on("n3", 5); },
     {cannot("n2"), cannot("n3"), last_one}},
    {"one node has left: another one is left", [](shop& c) { c.leave("n2"); }, {}},
    {"two nodes have left", [](shop& c) { c.leave("n2"), c.leave("n3"); }, {last_one}},
    {"one has left, the other one is about to", [](shop& c) { c.leave("n2"), c.standby("n3", "n3"); }, {last_one}},
    {"an operator's standby is as he wants it", [](shop& c) { c.standby("n2", "root"), c.standby("n3", "root"); }, {}},
    {"but not that the last one has left", [](shop& c) { c.leave("n2"), c.standby("n3", "root"); }, {last_one}},
    {"a node cannot use a fence device",
     [](shop& c) { c.note("n2", "trouble/fence/power", "no route"); },
     {"fence-device-failing n2 power: no route"}},
    {"no node can",
     [](shop& c) {
       for (auto n : {"n1", "n2", "n3"}) c.note(n, "trouble/fence/power", "no route");
     },
     {"fence-device-unusable power [n1 n2 n3]: no route", "fence-device-failing n1 power: no route",
      "fence-device-failing n2 power: no route", "fence-device-failing n3 power: no route"}},
    {"one that is no longer configured troubles nobody",
     [](shop& c) { c.note("n2", "trouble/fence/old", "no route"); },
     {}},
    {"what a node alone can see, everybody tells",
     [](shop& c) { c.note("n2", "trouble/history", "the history of n2 is not written any more"); },
     {"history-not-written n2"}},
    {"not of one that is away",
     [](shop& c) { c.note("n2", "trouble/history", "the history of n2 is not written any more"), c.leave("n2"); },
     {}},
};

std::string joined(const lines& all) {
  std::string out;
  for (auto& line : all) out += line + "\n";
  return out;
}

TEST_CASE("what makes the cluster weaker than configured, with its way out") {
  for (auto& each : situations) {
    CAPTURE(std::string(each.what));
    shop c;
    each.arrange(c);
    CHECK(joined(c.told()) == joined(each.told));
  }
}

TEST_CASE("the failure threshold keeps a service away as well") {
  auto config = shop::only_db();
  config.resources[0].failure_threshold = 1;
  shop c(config);
  c.report("n1", {command::monitored{resource_name{"db"}, 0, false, 7, "killed"}});
  c.stop("db", "n1");
  c.done("db", "n1");
  c.to("n2");
  CHECK(c.told() == lines{"failure-threshold-reached n1 db: killed"});
}

TEST_CASE("what the configuration ties to one node is as configured") {
  auto config = shop::only_db();
  for (auto n : {"n2", "n3"}) config.locations.push_back({"db", node_name{n}, score::minus_infinity()});
  shop c(config);
  c.leave("n2");
  CHECK(c.told().empty());
}

TEST_CASE("a thing that is supposed leaves no trace in what is supposed next") {
  auto config = shop::only_db();
  auto web = config.resources[0];
  web.name = resource_name{"web"};
  config.resources.push_back(web);
  shop c(config);
  for (auto n : {"n1", "n2", "n3"}) c.probe(n, "web");
  c.say(command::assigned{{{resource_name{"web"}, {{node_name{"n2"}, 0, config::role::started}}}}});
  c.run("web", "n2");
  c.leave("n3");
  CHECK(c.told().empty());
}

TEST_CASE("whose death no device that works could prove") {
  auto c = shop::only_db();
  c.fencing = config::fencing_policy::devices;
  c.devices.assign(1, {});
  c.devices[0].name = device_name{"power"};
  c.devices[0].agent = "fence_x";
  c.devices[0].targets = {node_name{"n1"}, node_name{"n2"}};
  shop s(c);
  auto unprovable = [&] {
    cluster_status out;
    for (const auto& n : c.nodes) out.members.push_back({.node = n.name});
    add_device_findings(out, s.s);
    std::string names;
    for (const auto& m : out.members) names += m.unprovable ? m.node.text + " " : "";
    return names;
  };
  CHECK(unprovable() == "n3 ");
  for (const char* by : {"n2", "n3"})
    s.say(command::attributes{{{node_name{by}, command::lifetime::reboot,
                                std::string(cluster::fence_trouble_attribute) + "power", "no route"}}},
          by);
  CHECK(unprovable() == "n1 n3 ");
}

TEST_CASE("who is shut out of the storage can shut nobody else out") {
  cluster::test::storage_script c;
  auto n2_is_unprovable = [&] {
    cluster_status out;
    out.members.push_back({.node = node_name{"n2"}});
    add_device_findings(out, c.s);
    return out.members[0].unprovable;
  };
  c.db_runs();
  c.lose("n3");
  CHECK_FALSE(n2_is_unprovable());
  c.lose("n1");
  c.attempt("n1");
  REQUIRE(c.shut_out("n1") == refusal::none);
  REQUIRE(c.join("n1") == refusal::none);
  CHECK(n2_is_unprovable());
}

TEST_CASE("a storage proves nothing for what does not accept its word") {
  cluster::test::storage_script c;
  auto n1_is_unprovable = [&] {
    cluster_status out;
    out.members.push_back({.node = node_name{"n1"}});
    add_device_findings(out, c.s);
    return out.members[0].unprovable;
  };
  c.db_runs();
  CHECK_FALSE(n1_is_unprovable());
  c.run("redis", "n1");
  CHECK(n1_is_unprovable());
}

TEST_CASE("what no device can free is named beside the devices") {
  auto c = shop::only_db();
  c.fencing = config::fencing_policy::devices;
  c.resources[0].accepts = {config::proof_kind::operator_word};
  CHECK(shop(c).told() == lines{"manual-failover-only [db]"});
}

TEST_CASE("a cut link to the leader is down on one report, and one between followers on those of both") {
  shop c;
  auto cut_from = [&] {
    cluster_status out;
    for (const char* name : {"n1", "n2", "n3"}) out.members.push_back({.node = node_name{name}});
    add_published_findings(out, c.s);
    std::string links;
    for (const auto& m : out.members) links += m.cut_from.empty() ? "" : m.node.text + "-" + m.cut_from.text + " ";
    return links;
  };
  c.note("n1", "trouble/link/fellow/n2", "as n1 says");
  CHECK(c.told() == lines{"peer-unreachable n1 n2"});
  CHECK(cut_from() == "n1-n2 ");
  c.note("n2", "trouble/link/fellow/n1", "as n2 says");
  CHECK(c.told() == lines{"link-down n1 n2"});
  CHECK(cut_from() == "n1-n2 ");
  c.note("n3", "trouble/link/leader/n1", "as n3 says");
  CHECK(c.told() == lines{"link-down n1 n2", "link-down n3 n1"});
  CHECK(cut_from() == "n1-n2 n3-n1 ");
}

TEST_CASE("what takes a watchdog's word is to be guarded by one") {
  auto c = shop::only_db();
  c.resources[0].accepts.insert(config::proof_kind::watchdog);
  shop s(c);
  auto told = [&] {
    cluster_status out;
    add_device_findings(out, s.s);
    return out.findings.empty() ? std::string() : signature_of(out.findings[0]);
  };
  CHECK(told() == "watchdog-missing n1 [db]");
  REQUIRE(s.say(command::lease{node_name{"n1"}, s.session("n1"), s.s.index(), 22s}, "n1") == refusal::none);
  CHECK(told().empty());
  REQUIRE(s.say(command::lease{node_name{"n1"}, s.session("n1"), s.s.index(), 6s}, "n1") == refusal::none);
  CHECK(told() == "watchdog-too-short n1");
}

} // namespace troupe::console_weakness_test
