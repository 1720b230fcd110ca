// A witness holds nothing, and nobody looks there: what the kernel must do so that this stays true.
#include "actors/cluster/testing/script.hpp"

#include <doctest/doctest.h>

namespace troupe::cluster::witness_test {

using namespace test;

config::cluster two_and_a_witness() {
  auto c = three_nodes();
  c.nodes[2].witness = true;
  config::fence_device d;
  d.name = device_name{"ipmi"};
  d.agent = "fence_x";
  d.targets = {node_name{"n1"}, node_name{"n2"}, node_name{"n3"}};
  c.devices = {d};
  return c;
}

// n1 and n2 have looked; nobody has to look on n3.
script assembled() {
  script c(two_and_a_witness());
  for (auto name : {"n1", "n2"}) {
    c.join(name);
    c.probe(name, "db");
    c.probe(name, "redis");
  }
  return c;
}

refusal configure(script& c, bool witness) {
  auto next = two_and_a_witness();
  next.nodes[2].witness = witness;
  return c.operator_says(command::config_set{c.s.version_of(configuration_key{}), next});
}

TEST_CASE("nothing waits for a look at a witness, and nothing starts there") {
  auto c = assembled();
  CHECK(c.start("db", "n1") == refusal::none);
  c.done("db", "n1");
  c.stop("db", "n1");
  c.done("db", "n1");
  CHECK(c.join("n3") == refusal::none);
  CHECK_FALSE(holds_anything(c.s, node_name{"n3"}));
  CHECK(c.start("db", "n3") == refusal::would_run_twice);
  CHECK(c.start("db", "n2") == refusal::none);
}

TEST_CASE("a node becomes a witness when it holds nothing, and is looked at when it ceases to be one") {
  auto c = assembled();
  c.join("n3");
  CHECK(configure(c, false) == refusal::none);
  CHECK(c.start("db", "n1") == refusal::would_run_twice); // it may run on n3, for all we know
  CHECK(configure(c, true) == refusal::still_holds);
  c.probe("n3", "db");
  c.probe("n3", "redis");
  c.run("db", "n3");
  CHECK(configure(c, true) == refusal::still_holds);
  c.stop("db", "n3");
  c.done("db", "n3");
  CHECK(configure(c, true) == refusal::none);
  CHECK(c.start("db", "n3") == refusal::would_run_twice);
  CHECK(c.start("db", "n1") == refusal::none);
}

TEST_CASE("a witness that is lost needs no proof, is not switched on, and does not count for the brake") {
  auto c = assembled();
  c.join("n3");
  c.run("db", "n1");
  CHECK(c.lose("n3") == refusal::none);
  CHECK_FALSE(needs_proof(c.s, node_name{"n3"}));
  CHECK_FALSE(may_be_revived(c.s, node_name{"n3"}));
  CHECK(c.attempt("n3", "n2") == refusal::no_need);
  CHECK(c.s.constitution().recent_losses.empty());
  c.lose("n1");
  CHECK(needs_proof(c.s, node_name{"n1"}));
}

} // namespace troupe::cluster::witness_test
