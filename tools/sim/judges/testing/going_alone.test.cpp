#include "tools/sim/judges/testing/court.hpp"

#include <doctest/doctest.h>

namespace troupe::sim::judges_test {

// The voters are these from now on.
static void elect(court& c, const std::set<machine_index>& who, reason why) {
  command::voters_elected next{c.log.s.constitution().voters};
  std::erase_if(next.voters, [&](const voter& v) { return !who.contains(machine_of(v.node)); });
  REQUIRE(c.log.say(next) == refusal::none);
  command::command said;
  said.what = next;
  said.from.why = why;
  c.judge->applied(c.now, n1, {{}, c.log.last.answer.index, {}, {}, refusal::none, &said, &c.log.s});
}

TEST_CASE("I1: half of the voters goes on alone only when the other half cannot") {
  court c(one_side_goes_on());
  elect(c, {n1, n2}, reason::configuration_changed);
  SUBCASE("it was off, and has booted") {
    c.truth(truth_kind::power_off, n1);
    c.truth(truth_kind::daemon_up, n1);
    elect(c, {n2}, reason::node_silent);
    CHECK(c.verdict().empty());
  }
  SUBCASE("it has lost its journal") {
    c.logged(env::log_kind::journal_discarded, n1);
    elect(c, {n2}, reason::node_silent);
    CHECK(c.verdict().empty());
  }
  SUBCASE("only its daemon is away") {
    c.truth(truth_kind::daemon_down, n1);
    elect(c, {n2}, reason::node_silent);
    CHECK(c.verdict() == "I1 half of the voters goes on alone, and n1 of the other half has never been off");
  }
}

TEST_CASE("I4: after a power cut only the last one starts alone") {
  court c(only_the_last_starts());
  elect(c, {n2}, reason::node_silent);
  for (auto m : {n1, n2, n3}) c.truth(truth_kind::power_off, m), c.truth(truth_kind::daemon_down, m);
  SUBCASE("it does") {
    c.truth(truth_kind::daemon_up, n2);
    c.start("db", n2);
    CHECK(c.verdict().empty());
  }
  SUBCASE("another one does, when both are back") {
    for (auto m : {n1, n2}) c.truth(truth_kind::daemon_up, m);
    c.start("db", n1);
    CHECK(c.verdict().empty());
  }
  SUBCASE("another one does not wait") {
    c.truth(truth_kind::daemon_up, n1);
    c.start("db", n1);
    CHECK(c.verdict() == "I4 n1 starts db alone, and was not the last");
  }
}

} // namespace troupe::sim::judges_test
