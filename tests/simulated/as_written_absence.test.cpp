// What becomes of services whose node leaves (`shutdown-lock`), and of those that are removed (`on-removal`).
#include "tests/simulated/as_written.hpp"

namespace troupe::as_written {

using namespace std::chrono_literals;

// As its daemon says it, when that is to end and when it is back.
static void own_standby(world& w, const char* name, bool lifted, reason why = reason::drain) {
  command::command c;
  c.from.at = w.clock;
  c.from.level = known_level;
  c.from.why = why;
  c.from.by.node = node_name{name};
  c.what = command::directive{.kind = directive_kind::standby, .subject = name, .lifted = lifted};
  REQUIRE(apply(w.s, w.s.index().next(), c).answer.refused == refusal::none);
}

static void configure(world& w, const std::string& text, const std::string& settings) {
  REQUIRE(w.operator_says(command::config_set{w.s.version_of(cluster::configuration_key{}),
                                              read_text(whole(text, settings))}) == refusal::none);
}

static const std::string lock = "shutdown-lock = \"10m\"\n";
static std::string group_and_clone() {
  return three() + dummy("a") + dummy("b") + dummy("c", "clone = { max = 1 }\n") + prefers("c", "n3") +
         "[group.g]\nmembers = [\"a\", \"b\"]\n";
}

// Nothing but its stickiness keeps the group there.
static world all_on_n3() {
  world w(group_and_clone(), lock);
  w.direct(directive_kind::move, "g", "n3");
  w.go();
  w.lift(directive_kind::move, "g");
  w.go();
  REQUIRE(w.at({"a", "b", "c"}) == "n3, n3, n3");
  return w;
}

TEST_CASE("shutdown-lock: what runs once waits for a node that has left, and a clone does not") {
  auto w = all_on_n3();
  own_standby(w, "n3", false);
  w.go();
  CHECK(w.at({"a", "b", "c"}) == "-, -, n1");
  REQUIRE(w.say(command::node_left{node_name{"n3"}, w.session("n3")}, "n3") == refusal::none);
  w.clock += 9min;
  w.say(command::tick{});
  CHECK(w.go().empty());
  std::string then = "n2, n2";
  SUBCASE("it has booted") {
    w.join("n3", 2);
    CHECK(w.go().empty());
    own_standby(w, "n3", true);
    then = "n3, n3";
  }
  SUBCASE("the time is over") {
    w.clock += 1min;
    w.say(command::tick{});
  }
  SUBCASE("an operator keeps the node out of service") {
    w.direct(directive_kind::standby, "n3");
  }
  SUBCASE("it is configured no more") {
    configure(w, group_and_clone(), "");
  }
  SUBCASE("what an operator has stopped meanwhile stays so") {
    w.direct(directive_kind::target_role, "b");
    w.join("n3", 2);
    own_standby(w, "n3", true);
    then = "n3, -";
  }
  w.go();
  CHECK(w.at({"a", "b"}) == then);
}

TEST_CASE("shutdown-lock: nothing waits for a node that does not go in order") {
  auto w = all_on_n3();
  SUBCASE("an operator's standby") {
    w.direct(directive_kind::standby, "n3");
  }
  SUBCASE("its disk has failed") {
    own_standby(w, "n3", false, reason::recovery);
  }
  SUBCASE("it is lost on its way out") {
    own_standby(w, "n3", false);
    w.lose("n3");
  }
  SUBCASE("it is fenced for a stop that fails") {
    own_standby(w, "n3", false);
    w.stop("b", "n3");
    w.done("b", "n3", command::act_end::failed, 1);
  }
  w.go();
  CHECK(w.at({"a", "b"}) == "n2, n2");
}

TEST_CASE("on-removal: only what runs well is released") {
  const std::string release = "on-removal = \"release\"\n";
  world w(three() + dummy("a") + prefers("a", "n3"));
  w.go();
  SUBCASE("by default it is stopped") {
    configure(w, three(), "");
    CHECK(w.go() == lines{"stop a on n3"});
  }
  SUBCASE("it runs on") {
    configure(w, three(), release);
    CHECK(w.go().empty());
    CHECK(w.at({"a"}) == "-");
  }
  SUBCASE("it has failed") {
    w.fails("a", "n3");
    configure(w, three(), release);
    CHECK(w.go() == lines{"stop a on n3"});
  }
  SUBCASE("on a lost node it keeps its place, also when it is configured again") {
    w.lose("n3");
    configure(w, three(), release);
    configure(w, three() + dummy("a"), release);
    CHECK(w.at({"a"}) == "n3");
  }
}

} // namespace troupe::as_written
