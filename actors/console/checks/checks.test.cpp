#include "actors/cluster/testing/script.hpp"
#include "actors/console/checks/debug_start.hpp"
#include "actors/console/checks/resource_check.hpp"
#include "actors/supervisor/actions/ready.hpp"

#include <doctest/doctest.h>

namespace troupe::checks_test {

using cluster::test::script;
using console::check_result;
namespace checks = console::checks;

const resource_name db{"db"};
const node_name n2{"n2"};

TEST_CASE("the kernel refuses the second of a debug start and the cluster's own start") {
  script c;
  c.assemble();
  auto action = checks::debug_start_action(c.s, {db, n2});
  REQUIRE(action);
  SUBCASE("the cluster is first") {
    CHECK(c.start("db", "n1") == refusal::none);
    CHECK(c.operator_says(*action) == refusal::would_run_twice);
  }
  SUBCASE("the operator is first, and the start is not withdrawn") {
    CHECK(c.operator_says(*action) == refusal::none);
    CHECK(c.start("db", "n1") == refusal::would_run_twice);
    CHECK(supervisor::advise(c.s, db).steps.empty());
  }
}

TEST_CASE("a debug start needs an operator and the ticket") {
  auto submit = [](script c, std::optional<std::string> user) {
    c.assemble();
    return c.say(command::act{.at = {db, 0, n2}, .session = c.session("n2"), .debug = command::debug_mode::output},
                 "n1", std::move(user));
  };
  auto cluster = cluster::test::three_nodes();
  CHECK(submit(script(cluster), {}) == refusal::not_its_own);
  cluster.tickets = {{"site", "db"}};
  CHECK(submit(script(cluster), "root") == refusal::would_run_twice);
}

TEST_CASE("a debug start needs free capacity") {
  auto cluster = cluster::test::three_nodes();
  cluster.nodes[1].capacity = {{"cpu", 4}};
  for (auto& r : cluster.resources) r.uses = {{"cpu", 3}};
  script c(cluster);
  c.assemble();
  auto planned = checks::debug_start_action(c.s, {db, n2});
  REQUIRE(planned);
  SUBCASE("another resource runs there") {
    c.run("redis", "n2");
    CHECK(c.operator_says(*planned) == refusal::stale_if);
  }
  SUBCASE("another resource is about to start there") {
    c.say(command::assigned{{{resource_name{"redis"}, {{n2}}}}});
  }
  CHECK_FALSE(checks::debug_start_action(c.s, {db, n2}));
}

// The last result of a drill of db on n2, whose programs end with these exit codes.
check_result drilled(const config::cluster& cluster, const std::vector<int>& exit_codes) {
  script c(cluster);
  checks::resource_check check(c.s, checks::eligibility(c.s), {{}, n2}, db, console::check_task::resource);
  for (auto status : exit_codes) check.ended(agents::exited{status, false, {}, {}});
  REQUIRE_FALSE(check.next());
  return check.lines().empty() ? check_result::skipped : check.lines().back().result;
}

TEST_CASE("only a dependency that may provide files explains missing software") {
  auto cluster = cluster::test::three_nodes();
  CHECK(drilled(cluster, {0, 5}) == check_result::failed);
  cluster.colocations = {{"db", {}, "redis", config::role::promoted}};
  CHECK(drilled(cluster, {0, 5}) == check_result::inconclusive);
  CHECK(drilled(cluster, {127}) == check_result::failed);
  cluster.resources[1].agent.type = "IPaddr2";
  CHECK(drilled(cluster, {0, 5}) == check_result::failed);
  cluster.locations = {{"redis", n2, score::minus_infinity()}};
  CHECK(drilled(cluster, {}) == check_result::skipped);
}

TEST_CASE("a usage error of validate-all is a failure only if the agent is broken or advertises the action") {
  CHECK(drilled(cluster::test::three_nodes(), {0, 2}) == check_result::skipped);
  CHECK(drilled(cluster::test::three_nodes(), {2, 2}) == check_result::failed);
}

TEST_CASE("the drill command runs last, with the placeholders, the parameters and its own time limit") {
  using namespace std::chrono_literals;
  auto cluster = cluster::test::three_nodes();
  cluster.resources[0].params = {{"port", "5432"}};
  cluster.resources[0].drill = config::drill_test{{"/bin/verify", "{node}"}, 7s};
  script c(cluster);
  checks::resource_check check(c.s, checks::eligibility(c.s), {{}, n2}, db, console::check_task::resource);
  for (int call = 0; call < 2; ++call) check.ended(agents::exited{0, false, {}, {}}); // meta-data and validate-all
  const auto run = check.next();
  REQUIRE(run);
  CHECK(run->arguments == std::vector<std::string>{"/bin/verify", "n2"});
  CHECK(run->environment.at("OCF_RESKEY_port") == "5432");
  CHECK(run->timeout == 7s);
  SUBCASE("it fails") {
    check.ended(agents::exited{3, false, {}, "line 4: garbage\n"});
    CHECK(check.lines().back().exit_code == 3);
    CHECK(check.lines().back().output.find("line 4: garbage") != std::string::npos);
  }
  SUBCASE("it hangs") {
    check.ended(agents::exited{0, true, {}, {}});
  }
  SUBCASE("it is missing") {
    check.ended(agents::not_started{ENOENT, "No such file or directory"});
  }
  CHECK(check.lines().back().kind == console::check_kind::command);
  CHECK(check.lines().back().result == check_result::failed);
  CHECK_FALSE(check.next());
}

TEST_CASE("a virtual IP on another node may explain a failure of the drill command") {
  auto cluster = cluster::test::three_nodes();
  cluster.resources[0].drill = config::drill_test{{"/bin/verify"}};
  CHECK(drilled(cluster, {0, 0, 0}) == check_result::passed);
  CHECK(drilled(cluster, {0, 0, 1}) == check_result::failed);
  cluster.colocations = {{"db", {}, "redis", config::role::promoted}};
  cluster.resources[1].agent.type = "IPaddr2";
  CHECK(drilled(cluster, {0, 0, 1}) == check_result::inconclusive);
}

TEST_CASE("the drill of an address inspects the host, and runs only the tests for its programs") {
  using agents::address::link_state;
  using results = std::vector<check_result>;
  auto cluster = cluster::test::three_nodes();
  auto& vip = cluster.resources[0];
  REQUIRE(vip.name == db);
  vip.agent = config::address_agent();
  vip.params = {{"ip", "192.0.2.9/24"}};
  vip.tracks.resize(2);
  vip.tracks[0].interface = "eth1";
  vip.tracks[0].weight = 5;
  vip.tracks[1].command = {"/bin/alive"};
  script c(cluster);
  c.assemble();
  const auto results_of = [&](console::check_task task, const result<agents::address::survey>& found) {
    checks::resource_check check(c.s, checks::eligibility(c.s), {{}, n2}, db, task);
    REQUIRE(check.inspection());
    CHECK(check.inspection()->addresses.at(0).ip == "192.0.2.9");
    CHECK(check.inspection()->with_gates == (task == console::check_task::resource));
    check.inspected(found);
    CHECK_FALSE(check.inspection());
    for (; check.next(); check.ended(agents::exited{0, false, {}, {}}))
      CHECK(check.next()->arguments.back() == "/bin/alive");
    results out;
    for (const auto& line : check.lines()) out.push_back(line.result);
    return out;
  };
  const auto host_with = [](bool present, link_state own, link_state tracked) {
    return agents::address::survey{{{present, {"eth0", own}}}, {{"eth1", tracked}}};
  };
  using enum check_result;
  const auto drill = console::check_task::resource, probe = console::check_task::probe;
  CHECK(results_of(drill, host_with(false, link_state::up, link_state::up)) == results{passed, passed, passed, passed});
  CHECK(results_of(drill, host_with(false, link_state::missing, link_state::no_carrier)) ==
        results{passed, failed, warning, passed});
  auto infiniband = host_with(false, link_state::up, link_state::up);
  infiniband.addresses.at(0).mac = "80:00:02:08:fe:80:00:00:00:00:00:00:00:02:c9:03:00:0a:0b:0c";
  checks::resource_check on_infiniband(c.s, checks::eligibility(c.s), {{}, n2}, db, drill);
  on_infiniband.inspected(infiniband);
  CHECK(on_infiniband.lines().at(1).result == warning);
  CHECK(results_of(drill, failure("no nftables")) == results{failed, passed});
  CHECK(results_of(probe, host_with(false, link_state::missing, link_state::up)) == results{passed});
  CHECK(results_of(probe, host_with(true, link_state::up, link_state::up)) == results{failed});
  CHECK(results_of(probe, failure("no netlink")) == results{unchecked});
}

} // namespace troupe::checks_test
