#include "actors/cluster/requests/evacuation.hpp"

#include "actors/cluster/state_codec.hpp"
#include "actors/cluster/testing/script.hpp"

#include <doctest/doctest.h>

namespace troupe::cluster::evacuation_test {

const node_name host{"n3"};

test::script with_lost_host(config::cluster c = test::three_nodes()) {
  c.nodes[2].evacuate = true;
  test::script s(c);
  s.assemble();
  REQUIRE(s.lose("n3") == refusal::none);
  return s;
}

void power_off(test::script& c) {
  REQUIRE(c.attempt("n3") == refusal::none);
  REQUIRE(c.prove("n3") == refusal::none);
}

using step = command::evacuation_state;

TEST_CASE("only a confirmed power-off begins an evacuation") {
  auto c = with_lost_host();
  auto proof = [&](config::proof_kind kind) { return command::fence_proof{host, c.node("n3").boot, kind, {}, "seen"}; };
  CHECK(c.operator_says(command::evacuation{host, {}, step::running}) == refusal::stale_if);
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
  CHECK(awaits_evacuation(c.s, host) == expected);
}

TEST_CASE("nothing starts on a node that returns before it is evacuated") {
  auto c = with_lost_host();
  power_off(c);
  auto fenced = c.s.index();
  auto step_to = [&](step next) { return command::evacuation{host, fenced, next}; };
  CHECK(decode_snapshot(encode_snapshot(c.s)).value().content() == c.s.content());
  REQUIRE(c.join("n3", 2) == refusal::none);
  c.clock += std::chrono::hours{1}; // past late-margin
  c.probe("n3", "db");
  CHECK(c.start("db", "n3") == refusal::stale_if);
  CHECK(c.say(step_to(step::cleared)) == refusal::wrong_phase);
  CHECK(c.say(step_to(step::done)) == refusal::wrong_phase);
  CHECK(c.say(step_to(step::running)) == refusal::none);
  CHECK(c.start("db", "n3") == refusal::stale_if);
  CHECK(c.say(step_to(step::done)) == refusal::none);
  CHECK(c.start("db", "n3") == refusal::none);

  REQUIRE(c.lose("n3") == refusal::none);
  power_off(c);
  for (auto late : {step::running, step::abandoned, step::cleared}) CHECK(c.say(step_to(late)) == refusal::stale_if);
  CHECK(awaits_evacuation(c.s, host));
}

} // namespace troupe::cluster::evacuation_test
