#include "actors/cluster/state_codec.hpp"
#include "actors/cluster/testing/script.hpp"

#include <doctest/doctest.h>

namespace troupe::cluster::double_runs_test {

using namespace std::chrono_literals;
using command::finding;
const resource_name db{"db"};
const node_name n1{"n1"}, n2{"n2"};

struct db_on_n1 : test::script {
  db_on_n1() {
    assemble();
    run("db", "n1");
  }
  void maintenance(bool on) {
    REQUIRE(operator_says(command::directive{command::directive_kind::maintenance, "db", !on}) == refusal::none);
  }
  [[nodiscard]] bool ran_twice() const { return s.find(double_run_key{db}) != nullptr; }
};

TEST_CASE("double runs: the record outlasts the instance and all daemons, until a cleanup") {
  db_on_n1 c;
  SUBCASE("found by a search") {}
  SUBCASE("found after a reboot") {
    c.join("n2", 2);
  }
  c.probe("n2", "db", finding::started);
  REQUIRE(c.ran_twice());
  c.stop("db", "n2");
  c.done("db", "n2");
  c.clock += 48h;
  for (const auto* node : {"n1", "n2", "n3"}) c.join(node, 3);
  c.operator_says(command::cleanup{resource_name{"redis"}, {}});
  c.operator_says(command::cleanup{db, node_name{"n3"}});
  CHECK(decode_snapshot(encode_snapshot(c.s))->find(double_run_key{db})->value == double_run{n2, {n1}});
  c.operator_says(command::cleanup{db, {}});
  CHECK_FALSE(c.ran_twice());
}

TEST_CASE("double runs: no record if the first instance may have ended") {
  db_on_n1 c;
  SUBCASE("in maintenance") {
    c.maintenance(true);
  }
  SUBCASE("after a maintenance") {
    c.maintenance(true);
    c.maintenance(false);
  }
  SUBCASE("its node is lost") {
    c.lose("n1");
  }
  SUBCASE("it is being stopped") {
    c.stop("db", "n1");
  }
  c.probe("n2", "db", finding::started);
  CHECK(c.held("db", "n2") != nullptr);
  CHECK_FALSE(c.ran_twice());
}

} // namespace troupe::cluster::double_runs_test
