#include "actors/console/findings/status.hpp"

#include "actors/cluster/testing/storage_script.hpp"
#include "actors/console/findings/assessment.hpp"
#include "actors/console/findings/finders.hpp"
#include "actors/scheduler/native/fixture.hpp"
#include "actors/scheduler/native/place_cluster.hpp"
#include "messages/findings/kinds.hpp"
#include "messages/findings/testing.hpp"

#include <doctest/doctest.h>

namespace troupe::cluster_health_test {

using namespace troupe::console;
using namespace std::chrono_literals;
using cluster::test::power_switch;
using command::directive_kind;

const node_name n1{"n1"}, n2{"n2"}, n3{"n3"};
const resource_name db{"db"}, redis{"redis"};

// db is a plain resource, and redis a clone.
config::cluster with_devices() {
  auto c = cluster::test::three_nodes();
  c.devices = {power_switch()};
  c.resources[1].promotable.reset();
  c.resources[1].clone.emplace();
  for (auto& r : c.resources) r.monitored = false;
  return c;
}

// db runs on n1, and redis on each node.
struct shop : cluster::test::script {
  explicit shop(const config::cluster& c = with_devices())
    : script(c) {
    assemble();
    REQUIRE(say(command::assigned{{{db, {{n1}}}, {redis, {{n1}, {n2}, {n3}}}}}) == refusal::none);
    run("db", "n1");
    for (const auto* name : {"n1", "n2", "n3"}) run("redis", name);
  }
  void place() { REQUIRE(say(command::assigned{scheduler::place_cluster(s).items}) == refusal::none); }
  void reboot(const char* name) {
    REQUIRE(join(name, 2) == refusal::none);
    probe(name, "db");
    probe(name, "redis");
    place();
  }
  void direct(directive_kind kind, const char* subject) {
    REQUIRE(operator_says(command::directive{.kind = kind, .subject = subject}) == refusal::none);
  }
  template <class Change>
  void suppose(Change change) {
    cluster::transaction t(s, s.index().next(), s.now(), {});
    change(t);
    t.commit();
  }
  [[nodiscard]] std::string found() const {
    std::string out;
    for (const auto& f : cluster_findings(s, clock)) out += (out.empty() ? "" : "; ") + signature_of(f);
    return out;
  }
  [[nodiscard]] bool has(const std::string& signature) const { return found().find(signature) != std::string::npos; }
};

TEST_CASE("health: a resource without a monitor is a notice, unless that is intended") {
  auto configuration = with_devices();
  configuration.resources[0].monitored = true;
  const shop c(configuration);
  CHECK(c.found() == "not-monitored [n1 db]");
  CHECK(cluster_findings(c.s, c.clock).at(0).how == severity::remark);
  configuration.resources[0].monitors = {{10s, 20s, {}}};
  CHECK(shop(configuration).found() == "");
}

TEST_CASE("health: maintenance alone is no problem") {
  shop c;
  CHECK(c.found() == "");
  c.direct(directive_kind::maintenance, "");
  c.place();
  CHECK(c.found() == "");
}

TEST_CASE("health: what a reboot in maintenance has ended is down") {
  shop c;
  c.direct(directive_kind::maintenance, "");
  c.reboot("n1");
  CHECK(c.found() == "down-in-maintenance db [db]; down-in-maintenance n1 redis [redis]");
  c.direct(directive_kind::target_role, "db");
  c.direct(directive_kind::standby, "n1");
  CHECK(c.found() == "");
}

TEST_CASE("health: a node in maintenance lacks its instance of a clone after a reboot") {
  shop c;
  c.direct(directive_kind::maintenance, "n2");
  c.reboot("n2");
  CHECK(c.found() == "down-in-maintenance n2 redis n2 [redis]");
}

TEST_CASE("health: an unmanaged resource is down after a reboot") {
  shop c;
  auto unmanaged = with_devices();
  for (auto& r : unmanaged.resources) r.managed = false;
  REQUIRE(c.operator_says(command::config_set{c.s.version_of(cluster::configuration_key{}), unmanaged}) ==
          refusal::none);
  c.reboot("n1");
  CHECK(c.found() == "down-unmanaged db; down-unmanaged n1 redis");
}

TEST_CASE("health: instances in maintenance that break a new colocation") {
  shop c;
  c.direct(directive_kind::maintenance, "");
  auto apart = with_devices();
  apart.colocations = {{"db", {}, "redis", {}, score::minus_infinity()}};
  REQUIRE(c.operator_says(command::config_set{c.s.version_of(cluster::configuration_key{}), apart}) == refusal::none);
  CHECK(c.found() == "constraint-broken n1 db");
}

std::vector<finding> placement_findings_of(const cluster::state& s) {
  diagnosis::cluster_diagnosis d(s);
  std::vector<finding> found;
  add_placement_findings(found, s, report_resources(d));
  return found;
}

TEST_CASE("health: a search that has reached its limit") {
  constexpr std::size_t nodes = 12;
  auto configuration = scheduler::native_fixture::cluster_of(nodes, {});
  for (std::size_t i = 0; i <= nodes; ++i) {
    const std::string name(1, static_cast<char>('a' + i));
    for (const auto& other : configuration.resources)
      configuration.colocations.push_back({name, {}, other.name.text, {}, score::minus_infinity()});
    configuration.resources.push_back(scheduler::native_fixture::plain(name));
  }
  scheduler::native_fixture::world w(configuration);
  w.commit();
  const auto found = placement_findings_of(w.log.s);
  REQUIRE(found.size() == 1);
  CHECK(found[0].kind == finding_kind::placement_search_limit);
  CHECK(w.at(found[0].resource.text.c_str()) == "-");
}

TEST_CASE("health: a move that the cluster declines is offered with its command") {
  using namespace scheduler::native_fixture;
  const std::pair<finding_kind, std::string> offers[] = {
      {finding_kind::move_would_help, "troupe move db n1"},
      {finding_kind::ban_would_help, "troupe ban db n2"},
      {finding_kind::switchover_would_help, "troupe switchover db n1"}};
  for (const auto& offer : offers) {
    const bool is_primary = offer.first == finding_kind::switchover_would_help;
    auto configuration = cluster_of(2, {plain("db"), plain("report")});
    auto& important = configuration.resources[0];
    important.priority = 10;
    if (offer.first == finding_kind::ban_would_help) important.stickiness = score::infinity();
    if (is_primary) important.promotable.emplace().score = 10;
    if (is_primary) important.target = config::role::promoted;
    configuration.locations = {prefers("report", "n1", -score::limit)};
    configuration.colocations = {with("report", "db", -score::limit)};
    if (is_primary) configuration.colocations[0].with_role = config::role::promoted;
    scheduler::native_fixture::world w(configuration);
    w.direct(directive_kind::standby, "n1");
    w.commit();
    w.lift(directive_kind::standby, "n1");
    w.commit();
    const auto found = placement_findings_of(w.log.s);
    REQUIRE(found.size() == 1);
    CHECK(found[0].kind == offer.first);
    CHECK(found[0].resource.text == "report");
    CHECK(found[0].next_command == offer.second);
  }
}

TEST_CASE("health: a stop that cannot be launched is not overdue") {
  shop c;
  c.direct(directive_kind::target_role, "db");
  c.place();
  c.stop("db", "n1");
  c.clock += 25s;
  CHECK(c.has("action-overdue n1 db"));
  c.suppose([](auto& t) { t.update(cluster::member_key{n1}, [](auto& m) { m.host.launch_error = "no memory"; }); });
  CHECK(c.found() == "launch-failing n1; resources-delayed [db]; action-running n1 db");
}

TEST_CASE("health: a node without a fence device is named, and fencing is degraded") {
  auto configuration = with_devices();
  configuration.devices[0].targets = {n1, n3};
  shop c(configuration);
  CHECK(c.found() == "node-without-fence-device [n2]");
  const node_status view{
      .node = n1, .session = session_id{1}, .cluster = whole_status(c.s, c.clock), .replica = {part::leader, n1}};
  CHECK(assess_health(view).fencing == fencing_state::degraded);
}

TEST_CASE("health: an evacuation from its beginning to its end") {
  shop c;
  const auto at = [&](command::evacuation_state state) {
    c.suppose([&](auto& t) { t.put(cluster::evacuation_key{n3}, command::evacuation{n3, {}, state}); });
    return c.found();
  };
  CHECK(at(command::evacuation_state::pending) == "evacuation-pending n3");
  CHECK(at(command::evacuation_state::done) == "evacuation-done n3");
}

TEST_CASE("health: a node that is lost again and again") {
  shop c;
  for (int i = 0; i < 3; ++i) {
    CHECK_FALSE(c.has("node-flapping"));
    c.clock += 10min;
    REQUIRE(c.lose("n3") == refusal::none);
    REQUIRE(c.join("n3") == refusal::none);
  }
  CHECK(c.has("node-flapping n3"));
}

TEST_CASE("health: a node that is lost during a start") {
  shop c;
  c.stop("db", "n1");
  c.done("db", "n1");
  c.start("db", "n1");
  c.lose("n1");
  c.attempt("n1");
  REQUIRE(c.prove("n1") == refusal::none);
  CHECK(c.has("start-lost-node n1 db"));
}

TEST_CASE("health: failures ban a promotion") {
  auto configuration = with_devices();
  configuration.resources[1].clone.reset();
  configuration.resources[1].promotable.emplace().failure_threshold = 1;
  shop c(configuration);
  c.report("n2", {command::monitored{redis, 0, false, 7, ""}});
  CHECK(c.has("promotion-banned n2 redis"));
}

TEST_CASE("health: a node that waits for access to the storage") {
  cluster::test::storage_script c;
  c.assemble();
  const auto found = cluster_findings(c.s, c.clock);
  CHECK(std::ranges::count(found, finding_kind::unfencing_pending, &finding::kind) == 3);
}

TEST_CASE("health: a failing alert in the form of an attribute") {
  auto configuration = with_devices();
  configuration.alerts.emplace_back();
  cluster::test::script c(configuration);
  c.assemble();
  REQUIRE(c.say(command::attributes{{{n1, command::lifetime::reboot, "trouble/alert/mail", "no route"}}}) ==
          refusal::none);
  const auto found = cluster_findings(c.s, c.clock);
  CHECK(std::ranges::count(found, finding_kind::alert_failing, &finding::kind) == 1);
}

TEST_CASE("health: fencing that would end quorum") {
  auto configuration = with_devices();
  configuration.devices[0].reboot = false;
  shop c(configuration);
  c.lose("n3");
  c.stop("db", "n1");
  c.done("db", "n1", command::act_end::failed, 1);
  CHECK(c.has("fencing-costs-quorum n1"));
}

TEST_CASE("health: fencing that a resource does not accept") {
  auto configuration = with_devices();
  configuration.resources[0].accepts = {config::proof_kind::reboot};
  shop c(configuration);
  c.lose("n1");
  c.attempt("n1");
  REQUIRE(c.prove("n1") == refusal::none);
  CHECK(c.has("fencing-not-accepted n1 [db]"));
}

TEST_CASE("health: a resource that accepts only a confirmation") {
  auto configuration = with_devices();
  configuration.resources[0].accepts = {config::proof_kind::reboot, config::proof_kind::operator_word};
  shop c(configuration);
  c.lose("n1");
  c.attempt("n1");
  REQUIRE(c.prove("n1") == refusal::none);
  CHECK(c.has("confirmation-needed n1 [db]"));
}

TEST_CASE("health: a lost guest waits for the stop of its machine") {
  auto configuration = with_devices();
  auto& guest = configuration.nodes.emplace_back();
  guest.name = node_name{"vm"};
  guest.light = true;
  guest.runs_in = db;
  cluster::test::script c(configuration);
  c.join("n1");
  c.probe("n1", "db", command::finding::started);
  REQUIRE(c.join("vm") == refusal::none);
  REQUIRE(c.lose("vm") == refusal::none);
  const auto found = cluster_findings(c.s, c.clock);
  CHECK(std::ranges::count(found, "guest-not-stopped vm db", signature_of) == 1);
}

TEST_CASE("health: the check of further losses admits its limit") {
  shop c;
  c.lose("n3");
  cluster_status out;
  add_next_losses(out, c.s, 1);
  CHECK(signature_of(out.findings.at(out.findings.size() - 1)) == "failover-check-incomplete");
}

TEST_CASE("health: a fenced node is restarting while its device powers it on") {
  for (const bool reboot : {true, false}) {
    auto configuration = with_devices();
    configuration.devices[0].reboot = reboot;
    shop c(configuration);
    const auto advises_boot = [&] {
      const auto all = cluster_findings(c.s, c.clock);
      const auto fenced = std::ranges::find(all, finding_kind::node_fenced, &finding::kind);
      REQUIRE(fenced != all.end());
      return fenced->way_out == describe({.kind = fenced->kind, .node = n3}).way_out;
    };
    c.lose("n3"), c.attempt("n3"), c.prove("n3");
    CHECK(c.has("node-booting n3") == reboot);
    CHECK(advises_boot() == !reboot);
    c.clock += 121s;
    CHECK_FALSE(c.has("node-booting n3"));
    CHECK(advises_boot());
  }
}

} // namespace troupe::cluster_health_test
