// Fence attempts on nodes that are online: one after another, and power cycles.
#include "actors/cluster/fencing/power_cycle.hpp"
#include "actors/supervisor/node_loss/fence_scene.hpp"

namespace troupe::fence_plan_test {

// Three voters. Each runs a resource of its own, r-n1 to r-n3, which accepts only a power proof.
struct three_busy : scene {
  explicit three_busy(bool reboot = true) {
    auto c = cluster::test::three_nodes();
    c.devices = {device("ipmi")};
    c.devices[0].reboot = reboot;
    c.resources.resize(1);
    for (const char* name : names) {
      c.resources.push_back(c.resources.front());
      c.resources.back().name = resource_name{own(name)};
      c.resources.back().accepts = {config::proof_kind::power};
    }
    s = script(c);
    for (const char* name : names) boot(name, 1);
    for (const char* name : names) s.run(own(name).c_str(), name);
  }
  static std::string own(const char* name) { return std::string("r-") + name; }
  void boot(const char* name, unsigned number) {
    REQUIRE(s.join(name, number) == refusal::none);
    for (const char* resource : {"db", "r-n1", "r-n2", "r-n3"}) s.probe(name, resource);
  }
  void fail_stop(const char* name) {
    s.stop(own(name).c_str(), name);
    s.done(own(name).c_str(), name, command::act_end::failed, 1);
  }
  void tick_after(duration time) {
    pass(time);
    s.say(command::tick{});
  }
  [[nodiscard]] std::string draining() const { return cluster::node_to_drain(s.s).value_or(node_name{}).text; }

  static constexpr std::array names{"n1", "n2", "n3"};
};

TEST_CASE("serial fencing: stops fail on all nodes") {
  three_busy c;
  for (const char* name : c.names) c.fail_stop(name);
  CHECK(c.look() == "n1 by n3 level 1; ");
  CHECK(c.look() == ""); // the proposal is not in the log yet
  c.pass(1s);
  CHECK(c.look_and_commit() == "n1 by n3 level 1; ");
  c.plan = {}; // a new leader
  CHECK(c.look() == "");
  c.s.prove("n1", "n3");
  c.tick_after(1min);
  CHECK(c.look() == "");
  c.boot("n1", 2);
  CHECK(c.look_and_commit() == "n2 by n1 level 1; ");
}

TEST_CASE("serial fencing: the kernel refuses conflicts") {
  for (auto [target, executor] : {std::pair("n2", "n1"), {"n3", "n1"}, {"n2", "n3"}, {"n3", "n2"}}) {
    three_busy c;
    for (const char* name : c.names) c.fail_stop(name);
    REQUIRE(c.s.attempt("n1", "n2") == refusal::none);
    CHECK(c.s.attempt(target, executor) == refusal::attempt_open);
  }
}

TEST_CASE("serial fencing: a broken device of one node does not block the next node for ever") {
  three_busy c;
  c.fail_stop("n1");
  c.fail_stop("n2");
  for (auto pause : {2s, 4s, 8s, 10s}) {
    CHECK(c.fail_round() == "n1 by n3 level 1; n1 by n2 level 1; "); // n2 waits: the off may still arrive
    c.pass(pause);
  }
  CHECK(c.look_and_commit() == "n2 by n3 level 1; ");
}

TEST_CASE("serial fencing: a voter is lost while an online voter is being fenced") {
  three_busy c;
  c.fail_stop("n1");
  CHECK(c.look_and_commit() == "n1 by n3 level 1; ");
  c.s.lose("n2");
  CHECK(c.look() == "");
  c.fail();
  CHECK(c.look() == "n2 by n3 level 1; ");
}

TEST_CASE("serial fencing: the executor is lost, and its target has rebooted") {
  for (const std::string order : {"reboot first", "loss first", "proof first"}) {
    CAPTURE(order);
    three_busy c;
    c.s.lose("n2");
    REQUIRE(c.s.attempt("n2", "n1") == refusal::none);
    if (order == "proof first") c.s.prove("n2", "n1");
    if (order == "loss first") c.s.lose("n1");
    c.boot("n2", 2);
    if (order != "loss first") c.s.lose("n1");
    if (order != "proof first") {
      CHECK(c.look().find("n1 by") == std::string::npos); // the `off` of n1 may still reach n2
      c.tick_after(5min);
    }
    CHECK(c.look().starts_with("n1 by"));
  }
}

TEST_CASE("serial fencing: a voter that does not return") {
  for (bool reboot : {true, false}) {
    three_busy c(reboot);
    c.fail_stop("n1");
    c.plan.responding({node_name{"n1"}});
    CHECK(c.look() == "");
    c.s.lose("n2");
    CHECK(c.look_and_commit() == "n2 by n3 level 1; ");
    c.s.prove("n2", "n3");
    CHECK(c.look() == "");
    CHECK(c.plan.next_deadline() == c.now + config::default_boot_grace);
    c.pass(config::default_boot_grace);
    CHECK(c.look() == (reboot ? "n1 by n3 level 1; " : ""));
  }
}

TEST_CASE("serial fencing: a voter that was lost long ago is waited for while it is being rebooted") {
  three_busy c;
  c.s.lose("n2");
  c.tick_after(config::default_boot_grace + 1s);
  REQUIRE(c.s.attempt("n2", "n3") == refusal::none);
  c.fail_stop("n1");
  CHECK(c.look() == "");
  c.s.prove("n2", "n3");
  CHECK(c.look() == "");
  c.tick_after(config::default_boot_grace);
  CHECK(c.look() == "n1 by n3 level 1; ");
}

TEST_CASE("serial fencing: a voter is lost while an interrupted call may still power off another one") {
  three_busy c;
  c.fail_stop("n1");
  REQUIRE(c.s.attempt("n1", "n3") == refusal::none);
  c.boot("n3", 1); // its daemon has restarted during the call
  c.s.lose("n2");
  CHECK(c.look().empty());
  c.tick_after(1min); // three times the device's timeout
  CHECK(c.look() == "n2 by n3 level 1; ");
}

TEST_CASE("serial fencing: a lost voter that answers again is not fenced while quorum needs it") {
  for (const bool reboot : {true, false}) {
    three_busy c(reboot);
    c.s.lose("n1");
    c.s.lose("n2");
    c.plan.responding({node_name{"n1"}});
    CHECK(c.look_and_commit() == "n2 by n3 level 1; ");
    c.s.prove("n2", "n3");
    CHECK(c.look().empty());
    c.tick_after(config::default_boot_grace);
    CHECK(c.look() == (reboot ? "n1 by n3 level 1; " : ""));
    c.boot("n2", 2);
    c.pass(2s);
    CHECK(c.look().starts_with("n1 by "));
  }
}

TEST_CASE("serial fencing: a suspected voter is waited for like a lost one") {
  three_busy c;
  c.fail_stop("n1");
  REQUIRE(c.s.say(command::suspected{node_name{"n2"}, c.s.session("n2"), false, "silent"}) == refusal::none);
  CHECK(c.look() == "");
  c.boot("n2", 1);
  CHECK(c.look() == "n1 by n3 level 1; ");
}

TEST_CASE("serial fencing: a voter that has left is waited for only if it was fenced afterwards") {
  three_busy c;
  c.s.stop("r-n2", "n2");
  c.s.done("r-n2", "n2");
  REQUIRE(c.s.say(command::node_left{node_name{"n2"}, c.s.session("n2")}, "n2") == refusal::none);
  c.fail_stop("n1");
  SUBCASE("not fenced") {}
  SUBCASE("fenced") {
    REQUIRE(c.s.operator_says(command::fence_attempt{node_name{"n2"}, c.s.node("n2").boot, node_name{"n3"},
                                                     c.s.session("n3"), 1}) == refusal::none);
    c.s.prove("n2", "n3");
    CHECK(c.look() == "");
    c.pass(config::default_boot_grace);
  }
  CHECK(c.look() == "n1 by n3 level 1; ");
}

TEST_CASE("power cycle: the node is drained, then fenced") {
  three_busy c;
  c.boot("n1", 2);
  c.boot("n2", 2);
  c.s.run("db", "n1");
  c.plan.responding({});
  CHECK(c.draining() == "n1");
  CHECK(c.look() == "");
  CHECK(c.s.attempt("n1") == refusal::no_need);
  c.s.stop("db", "n1");
  c.s.done("db", "n1");
  c.plan = {};
  CHECK(c.look_and_commit() == "n1 by n3 level 1; ");
  command::fence_proof proof{node_name{"n1"}, c.s.node("n1").boot, config::proof_kind::power, c.s.attempt_id("n1"), ""};
  SUBCASE("the proof arrives first") {}
  SUBCASE("the node rejoins first") {
    c.boot("n1", 3);
  }
  CHECK(c.s.say(proof, "n2") != refusal::none);
  CHECK(c.s.say(proof, "n3") == refusal::none);
  CHECK(c.s.start("r-n1", "n3") == refusal::none);
  CHECK(c.draining() == "");
  c.boot("n1", 3);
  c.tick_after(1min);
  CHECK(c.draining() == "n2");
}

TEST_CASE("power cycle: a failing device does not keep the node drained") {
  three_busy c;
  c.boot("n1", 2);
  c.look_and_commit();
  c.fail();
  CHECK(c.draining() == "");
  c.tick_after(1min);
  CHECK(cluster::next_deadline(c.s.s) == c.s.clock - 1min + cluster::power_cycle_retry);
  c.tick_after(cluster::power_cycle_retry);
  CHECK(c.draining() == "n1");
}

TEST_CASE("power cycle: not when it would do harm") {
  three_busy c;
  SUBCASE("the node would stay off") {
    c = three_busy(false);
  }
  SUBCASE("quorum depends on the node") {
    c.s.lose("n2");
  }
  SUBCASE("maintenance") {
    c.s.operator_says(command::directive{.kind = command::directive_kind::maintenance, .subject = "n1"});
  }
  c.boot("n1", 2);
  CHECK_FALSE(cluster::needs_power_cycle(c.s.s, node_name{"n1"}));
}

} // namespace troupe::fence_plan_test
