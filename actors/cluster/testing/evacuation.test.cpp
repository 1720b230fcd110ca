#include "actors/cluster/evacuation.hpp"

#include "actors/cluster/testing/script.hpp"

#include <doctest/doctest.h>

namespace troupe::cluster::evacuation_test {

const node_name host{"n3"};

test::script with_lost_host(config::cluster c = test::three_nodes(), std::uint32_t level = known_level) {
  c.nodes[2].attributes["evacuation-state"] = "ready";
  test::script s(c, level);
  s.assemble();
  s.run("db", "n3");
  REQUIRE(s.lose("n3") == refusal::none);
  return s;
}

void power_off(test::script& c) {
  REQUIRE(c.attempt("n3") == refusal::none);
  REQUIRE(c.prove("n3") == refusal::none);
}

command::attributes step_to(const char* value) {
  return {{{host, command::lifetime::forever, "evacuation-state", value}}};
}

TEST_CASE("only a confirmed power-off begins an evacuation") {
  auto c = with_lost_host();
  auto proof = [&](config::proof_kind kind) { return command::fence_proof{host, c.node("n3").boot, kind, {}, "seen"}; };
  for (const auto* value : {"pending", "running", "done", "yes"})
    CHECK(c.operator_says(step_to(value)) == refusal::wrong_phase);
  bool expected = false;
  SUBCASE("a device") {
    power_off(c);
    expected = true;
  }
  SUBCASE("an operator") {
    REQUIRE(c.operator_says(proof(config::proof_kind::operator_word)) == refusal::none);
    expected = true;
  }
  SUBCASE("not a reboot") {
    REQUIRE(c.join("n3", 2) == refusal::none);
  }
  SUBCASE("not an assumption") {
    auto unfenced = test::three_nodes();
    unfenced.fencing = config::fencing_policy::off;
    c = with_lost_host(unfenced);
    REQUIRE(c.say(proof(config::proof_kind::assumed)) == refusal::none);
  }
  SUBCASE("not at a released level") {
    c = with_lost_host(test::three_nodes(), level_for(feature::evacuation) - 1);
    power_off(c);
    CHECK(c.s.all<attribute_key>().empty());
  }
  CHECK(awaits_evacuation(c.s, host) == expected);
}

TEST_CASE("nothing starts on a node that returns before it is evacuated") {
  auto quick = test::three_nodes();
  quick.late_margin = {};
  auto c = with_lost_host(quick);
  power_off(c);
  REQUIRE(c.join("n3", 2) == refusal::none);
  c.probe("n3", "db");
  CHECK(c.start("db", "n3") == refusal::stale_if);
  CHECK(c.say(step_to("ready")) == refusal::wrong_phase); // late writes for an earlier evacuation
  CHECK(c.say(step_to("done")) == refusal::wrong_phase);
  CHECK(c.say(step_to("running")) == refusal::none);
  CHECK(c.start("db", "n3") == refusal::stale_if);
  CHECK(c.say(step_to("done")) == refusal::none);
  CHECK(c.start("db", "n3") == refusal::none);
}

} // namespace troupe::cluster::evacuation_test
