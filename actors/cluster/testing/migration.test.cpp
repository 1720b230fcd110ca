// What moves while it runs: both nodes hold it on the way, and never a third.
#include "actors/cluster/state_codec.hpp"
#include "actors/cluster/testing/script.hpp"

#include <doctest/doctest.h>

namespace troupe::cluster::migration_test {

using namespace test;
using command::act_end;
using config::action;

static const resource_name db{"db"};

struct moving : script {
  explicit moving(std::chrono::minutes migrate = 5min)
    : script([&] {
      auto c = three_nodes();
      c.resources[0].migrate = migrate;
      return c;
    }()) {
    assemble();
    run("db", "n1");
  }
  refusal move(const char* from, const char* to) { return script::migrate("db", from, to); }
  std::string places() {
    std::string out;
    for_each_holder_of(s, db, [&](const holder_key& key, const holder& h) {
      out += key.node.text + (arrives(h) ? ">" : std::holds_alternative<running>(h.now) ? "" : "!") + " ";
    });
    return out;
  }
};

TEST_CASE("a migration: from one node to the other, both hold it, and there is no room for a third") {
  moving c;
  REQUIRE(c.move("n1", "n2") == refusal::none);
  CHECK(c.places() == "n1 n2> ");
  CHECK(c.start("db", "n3") == refusal::would_run_twice);
  CHECK(c.start("db", "n2") == refusal::would_run_twice); // it has not left yet
  CHECK(c.stop("db", "n2") == refusal::stale_if);         // it would land after that
  c.done("db", "n1");
  CHECK(c.places() == "n2> ");
  CHECK(c.start("db", "n3") == refusal::would_run_twice);
  REQUIRE(c.start("db", "n2") == refusal::none);
  CHECK(c.places() == "n2> ");
  SUBCASE("it has come") {
    c.done("db", "n2");
    CHECK(c.places() == "n2 ");
  }
  SUBCASE("it has not") {
    c.done("db", "n2", act_end::failed, 1);
    CHECK(c.places() == "n2! ");
    CHECK(c.start("db", "n3") == refusal::would_run_twice);
  }
  SUBCASE("nobody could look, because its agent is missing") {
    c.done("db", "n2", act_end::not_run, 5);
    CHECK(c.places() == "n2! ");
  }
  SUBCASE("it is wanted elsewhere before anybody has looked") {
    c.done("db", "n2", act_end::not_run);
    CHECK(c.places() == "n2> ");
    REQUIRE(c.stop("db", "n2") == refusal::none);
    c.done("db", "n2");
    CHECK(c.places().empty());
  }
  CHECK(decode_snapshot(encode_snapshot(c.s))->content() == c.s.content());
}

TEST_CASE("a migration that fails leaves it anywhere: it is to be stopped on both nodes") {
  moving c;
  c.move("n1", "n2");
  SUBCASE("") {
    c.done("db", "n1", act_end::failed, 1);
    CHECK(c.places() == "n1! n2! ");
    CHECK_FALSE(needs_proof(c.s, node_name{"n1"})); // a stop is still to be tried
    c.stop("db", "n1");
    c.done("db", "n1");
    CHECK(c.start("db", "n3") == refusal::would_run_twice);
    c.stop("db", "n2");
    c.done("db", "n2");
    CHECK(c.start("db", "n3") == refusal::none);
  }
  SUBCASE("the daemon on the other node starts anew on the way, and finds nothing yet") {
    c.join("n2");
    c.probe("n2", "db");
    CHECK(c.places() == "n1 n2> ");
  }
  SUBCASE("the first node is lost on the way: when it is proved dead, it is stopped on the other one") {
    c.lose("n1");
    CHECK(c.start("db", "n2") == refusal::would_run_twice);
    c.attempt("n1");
    c.prove("n1");
    CHECK(c.places() == "n2! ");
    CHECK(c.start("db", "n3") == refusal::would_run_twice);
  }
  SUBCASE("the other one is lost: it may be there") {
    c.lose("n2");
    c.done("db", "n1", act_end::failed, 1);
    c.stop("db", "n1");
    c.done("db", "n1");
    CHECK(c.start("db", "n3") == refusal::would_run_twice);
  }
}

TEST_CASE("after a failed migrate_to, a probe decides whether the guest stays") {
  moving c;
  c.move("n1", "n2");
  REQUIRE(c.done("db", "n1", act_end::not_run, 5) == refusal::none);
  CHECK(c.places() == "n1 n2! ");
  CHECK(c.s.find(failure_key{db, node_name{"n1"}}) == nullptr);
  const auto& counted = c.s.find(failure_key{db, node_name{"n2"}})->value;
  CHECK(counted.failed_starts == 1);
  CHECK(counted.exit_code == 1); // 5 would ban the target
  CHECK(c.stop("db", "n1") == refusal::not_inventoried);
  SUBCASE("it runs") {
    c.probe("n1", "db", command::finding::started);
    CHECK(c.places() == "n1 n2! ");
  }
  SUBCASE("it has failed") {
    c.probe("n1", "db", command::finding::failed);
    CHECK(c.places() == "n1! n2! ");
  }
  SUBCASE("it has left") {
    c.probe("n1", "db");
    CHECK(c.places() == "n2! ");
    CHECK(c.start("db", "n1") == refusal::would_run_twice);
  }
}

TEST_CASE("a target that is fenced during a migration costs neither the guest nor its node") {
  moving c;
  c.move("n1", "n2");
  c.lose("n2");
  c.attempt("n2", "n1");
  c.prove("n2", "n1");
  REQUIRE(c.places() == "n1 ");
  c.done("db", "n1", act_end::not_run, 1);
  c.probe("n1", "db", command::finding::started);
  CHECK(c.places() == "n1 ");
  CHECK_FALSE(needs_proof(c.s, node_name{"n1"}));
}

TEST_CASE("what does not migrate is not handed over, nor to whom nothing may be given") {
  CHECK(moving(0min).move("n1", "n2") == refusal::wrong_phase);
  moving c;
  c.report("n1", {command::monitored{db, 0, false, 7, "gone"}});
  CHECK(c.move("n1", "n2") == refusal::wrong_phase); // it does not run well
  moving lost;
  lost.lose("n2");
  CHECK(lost.move("n1", "n2") != refusal::none);
}

} // namespace troupe::cluster::migration_test
