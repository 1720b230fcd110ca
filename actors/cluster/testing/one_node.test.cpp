// What comes from one node stays there: words of its agents, what its system has started, an assumed death.
#include "actors/cluster/testing/script.hpp"

#include <doctest/doctest.h>

namespace troupe::cluster::one_node_test {

using namespace test;
using command::act_end;
using command::finding;
using config::action;
using config::proof_kind;

namespace {

const resource_name db{"db"};

// db runs on n1, n2 is well, and n3 was started anew: it has joined, and is yet to look for db. No act is begun there.
struct returned : script {
  explicit returned(config::cluster c = three_nodes())
    : script(std::move(c)) {
    assemble();
    say(command::assigned{{{db, {{node_name{"n1"}}}}}});
    run("db", "n1");
    run("redis", "n3");
    lose("n3");
    attempt("n3");
    prove("n3");
    join("n3", 2);
    probe("n3", "redis");
  }
  refusal looks(finding found, int exit_code) { return report("n3", {command::probed{db, 0, found, exit_code}}); }
  [[nodiscard]] const failures* failed(const char* node) const {
    auto* found = s.find(failure_key{db, node_name{node}});
    return found ? &found->value : nullptr;
  }
};

config::cluster without_fencing() {
  auto c = three_nodes();
  c.fencing = config::fencing_policy::off;
  for (auto& r : c.resources) r.accepts.insert(proof_kind::assumed);
  return c;
}

refusal assume_dead(script& c, const char* node) {
  return c.say(command::fence_proof{node_name{node}, c.node(node).boot, proof_kind::assumed, {}, "fencing is off"});
}

} // namespace

TEST_CASE("a look that finds the service unusable is a failure of that node, and takes nothing from another") {
  for (int code : {2, 3, 4, 5, 6}) {
    CAPTURE(code);
    returned c;
    CHECK(c.looks(finding::not_held, code) == refusal::none);
    CHECK(c.held("db", "n3") == nullptr);
    REQUIRE(c.failed("n3"));
    CHECK(c.failed("n3")->exit_code == code);
    CHECK(c.failed("n3")->failed_starts == 0);
    CHECK(may_be_active(c.s, db).active == 1);
    CHECK(c.failed("n1") == nullptr);
  }
  returned c;
  c.looks(finding::not_held, 7);
  CHECK(c.failed("n3") == nullptr); // an ordinary answer
}

TEST_CASE("a look that says otherwise takes it back, unless a start has said it as well") {
  returned c;
  c.looks(finding::not_held, 5);
  REQUIRE(c.failed("n3"));
  SUBCASE("") {
    c.join("n3", 2);
    c.looks(finding::not_held, 7);
    CHECK(c.failed("n3") == nullptr);
  }
  SUBCASE("") {
    c.stop("db", "n1");
    c.done("db", "n1");
    c.clock += 10s;
    c.say(command::tick{});
    REQUIRE(c.start("db", "n3") == refusal::none);
    c.done("db", "n3", act_end::not_run, 5);
    c.join("n3", 2);
    c.looks(finding::not_held, 7);
    REQUIRE(c.failed("n3"));
    CHECK(c.failed("n3")->failed_starts == 1);
  }
}

TEST_CASE("it is no news of a node where nobody would start the service") {
  auto configuration = three_nodes();
  bool is_news = false;
  SUBCASE("by its name") {
    configuration.locations = {{"db", node_name{"n3"}, score::minus_infinity()}};
  }
  SUBCASE("as one of those that are not named") {
    configuration.locations = {{"db", {}, score::minus_infinity(), "node != n1 and node != n2"}};
  }
  SUBCASE("but not for what it may cease to be") {
    configuration.locations = {{"db", {}, score::minus_infinity(), "node == n3 and not pingd"}};
    is_news = true;
  }
  returned c(configuration);
  c.looks(finding::not_held, 5);
  CHECK((c.failed("n3") != nullptr) == is_news);
}

TEST_CASE("a start that could not begin leaves nothing to stop, and counts as a failed one") {
  script c;
  c.assemble();
  c.start("db", "n1");
  CHECK(c.done("db", "n1", act_end::not_run, 5) == refusal::none);
  CHECK(c.held("db", "n1") == nullptr);
  auto& f = c.s.find(failure_key{db, node_name{"n1"}})->value;
  CHECK(f.exit_code == 5);
  CHECK(f.failed_starts == 1);
  CHECK(c.start("db", "n2") == refusal::none);
  SUBCASE("one that was withdrawn is no failure") {
    c.done("db", "n2", act_end::not_run);
    CHECK(c.s.find(failure_key{db, node_name{"n2"}}) == nullptr);
  }
}

TEST_CASE("a good start takes back that its agent had said \"not here\"") {
  script c;
  c.assemble();
  c.start("db", "n1");
  int code = 5;
  SUBCASE("") {}
  SUBCASE("any other failure is remembered") {
    code = 1;
  }
  c.done("db", "n1", act_end::not_run, code);
  REQUIRE(c.start("db", "n1") == refusal::none);
  CHECK(c.done("db", "n1") == refusal::none);
  CHECK((c.s.find(failure_key{db, node_name{"n1"}}) != nullptr) == (code == 1));
}

TEST_CASE("K7: what the cluster did not start, and runs elsewhere, is stopped before late-margin is over") {
  returned c;
  REQUIRE(c.looks(finding::started, 0) == refusal::none);
  REQUIRE(c.held("db", "n3")->found);
  CHECK_FALSE(c.held("db", "n1")->found);
  CHECK(is_stray(c.s, {db, 0, node_name{"n3"}, c.node("n3").boot}));
  CHECK_FALSE(is_stray(c.s, {db, 0, node_name{"n1"}, c.node("n1").boot}));
  CHECK(c.start("redis", "n3") == refusal::gated);
  CHECK(c.stop("db", "n3") == refusal::none);
  SUBCASE("it goes") {
    c.done("db", "n3");
    CHECK(c.held("db", "n3") == nullptr);
    CHECK(c.held("db", "n1"));
  }
  SUBCASE("the shot lands: what was left of it is gone as well, and the next boot is looked at") {
    c.lose("n3");
    c.attempt("n3");
    CHECK(c.prove("n3") == refusal::none);
    CHECK(may_be_active(c.s, db).active == 1);
    CHECK(c.held("db", "n1"));
  }
}

TEST_CASE("K7: a second primary that the cluster did not make is demoted before late-margin is over") {
  script c;
  c.assemble();
  c.say(command::assigned{{{resource_name{"redis"}, {{node_name{"n1"}, 0, config::role::promoted}}}}});
  c.run("redis", "n1");
  c.act(action::promote, "redis", "n1");
  c.done("redis", "n1");
  c.lose("n3");
  c.operator_says(command::fence_attempt{node_name{"n3"}, c.node("n3").boot, node_name{"n2"}, c.session("n2"), 1});
  REQUIRE(c.prove("n3") == refusal::none);
  c.join("n3", 2);
  c.probe("n3", "redis", finding::promoted);
  REQUIRE(c.act(action::demote, "redis", "n3") == refusal::none);
  c.done("redis", "n3");
  CHECK(c.stop("redis", "n3") == refusal::gated); // as a replica it is none too many
}

TEST_CASE("K7: the gate stays shut for every other stop") {
  returned c;
  SUBCASE("the only one, though the cluster did not start it") {
    c.stop("db", "n1");
    c.done("db", "n1");
    c.looks(finding::started, 0);
  }
  SUBCASE("it ran there already when the daemon was started anew") {
    c.looks(finding::not_held, 7);
    c.clock += 10s;
    c.say(command::tick{});
    c.stop("db", "n1");
    c.done("db", "n1");
    c.run("db", "n3");
    c.lose("n3");
    c.attempt("n3");
    c.join("n3", 2); // the same boot
    c.looks(finding::started, 0);
    CHECK_FALSE(c.held("db", "n3")->found);
  }
  REQUIRE(c.held("db", "n3"));
  CHECK(c.stop("db", "n3") == refusal::gated);
}

TEST_CASE("of several that nobody started the one that is assigned stays") {
  script c;
  for (auto name : {"n1", "n2", "n3"}) {
    c.join(name);
    c.probe(name, "db", finding::started);
    c.probe(name, "redis");
  }
  auto stray = [&](const char* name) { return is_stray(c.s, {db, 0, node_name{name}, c.node(name).boot}); };
  CHECK_FALSE(stray("n1")); // nobody has said yet where it belongs
  c.say(command::assigned{{{db, {{node_name{"n2"}}}}}});
  CHECK(stray("n1"));
  CHECK_FALSE(stray("n2"));
  CHECK(stray("n3"));
}

TEST_CASE("K9: an assumed death is no proof: the node joins again in a boot of its own, and is looked at") {
  script c(without_fencing());
  c.assemble();
  c.run("db", "n1");
  auto before = c.node("n1").boot;
  c.lose("n1");
  REQUIRE(assume_dead(c, "n1") == refusal::none);
  CHECK(c.start("db", "n2") == refusal::none);
  c.done("db", "n2");
  REQUIRE(c.join("n1") == refusal::none); // the same start of the machine
  CHECK(c.node("n1").boot > before);
  CHECK(std::holds_alternative<joined>(c.node("n1").here));
  CHECK(not_inventoried(c.s, db, node_name{"n1"}));
  SUBCASE("it has stopped what it held") {
    c.probe("n1", "db");
    c.probe("n1", "redis");
    CHECK(c.start("redis", "n1") == refusal::none);
  }
  SUBCASE("it could not: what still runs there is stopped") {
    c.probe("n1", "db", finding::started);
    CHECK(is_stray(c.s, {db, 0, node_name{"n1"}, c.node("n1").boot}));
  }
  SUBCASE("a late word about the old boot says nothing of it") {
    CHECK(c.operator_says(command::fence_proof{node_name{"n1"}, before, proof_kind::operator_word, {}, "x"}) ==
          refusal::boot_gone);
  }
  SUBCASE("it is lost once more, and assumed dead once more") {
    c.lose("n1");
    CHECK(assume_dead(c, "n1") == refusal::none);
    CHECK(c.join("n1") == refusal::none);
  }
  SUBCASE("a proof is one: that boot never joins again") {
    c.lose("n1");
    CHECK(c.operator_says(command::fence_proof{
              node_name{"n1"}, c.node("n1").boot, proof_kind::operator_word, {}, "x"}) == refusal::none);
    CHECK(c.join("n1") == refusal::boot_is_dead);
    CHECK(c.join("n1", 2) == refusal::none);
    CHECK(c.join("n1") == refusal::boot_is_dead);
  }
}

TEST_CASE("K6: what does not accept an assumed death is held on, and goes with the boot that lives") {
  auto configuration = without_fencing();
  configuration.resources[0].accepts.erase(proof_kind::assumed);
  script c(configuration);
  c.assemble();
  c.run("db", "n1");
  c.lose("n1");
  REQUIRE(assume_dead(c, "n1") == refusal::none);
  CHECK(c.start("db", "n2") == refusal::would_run_twice);
  REQUIRE(c.join("n1") == refusal::none);
  REQUIRE(c.held("db", "n1"));
  CHECK_FALSE(dead_but_held(c.s, node_name{"n1"}));
  c.probe("n1", "db"); // the node can be asked again
  CHECK(c.start("db", "n2") == refusal::none);
}

TEST_CASE("a lost node that held nothing may be fenced, so that it is switched on again") {
  auto configuration = three_nodes();
  config::fence_device ipmi;
  ipmi.name = device_name{"ipmi"};
  ipmi.targets = {node_name{"n1"}, node_name{"n3"}};
  SUBCASE("") {}
  SUBCASE("not by a device that would leave it off") {
    ipmi.reboot = false;
  }
  configuration.devices = {ipmi};
  script c(configuration);
  c.assemble();
  CHECK(c.attempt("n3") == refusal::no_need); // it is here
  c.lose("n3");
  CHECK_FALSE(needs_proof(c.s, node_name{"n3"}));
  bool serves = true;
  SUBCASE("") {}
  SUBCASE("not while an operator works on it") {
    c.operator_says(command::directive{.kind = command::directive_kind::standby, .subject = "n3"});
    serves = false;
  }
  if (!ipmi.reboot || !serves) {
    CHECK(c.attempt("n3") == refusal::no_need);
    return;
  }
  c.lose("n2");
  CHECK(c.attempt("n2", "n1") == refusal::no_need); // no device has it as a target
  CHECK(c.attempt("n3", "n1") == refusal::none);
  CHECK(c.prove("n3", "n1") == refusal::none);
  CHECK(c.attempt("n3", "n1") == refusal::boot_gone); // once
}

} // namespace troupe::cluster::one_node_test
