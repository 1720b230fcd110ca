// Serial orders, orders that need some of several, and what follows a failure or a second instance: from their keys to
// the acts.
#include "tests/simulated/as_written.hpp"

namespace troupe::as_written {

static std::string order(const char* first, const char* then, const std::string& more) {
  return std::string("[[order]]\nfirst = \"") + first + "\"\nthen = \"" + then + "\"\n" + more;
}

TEST_CASE("serial: one after the other, up and down, and neither needs the other") {
  world c(three() + dummy("a") + dummy("b") + dummy("c") + order("b", "a", "kind = \"serial\"\n") + prefers("a", "n1") +
          prefers("b", "n1") + prefers("c", "n1"));
  CHECK(c.go() == lines{"start b on n1 + start c on n1", "start a on n1"});
  c.fails("b", "n1");
  CHECK(c.go() == lines{"stop b on n1", "start b on n1"});
  for (const auto* each : {"a", "b"}) c.direct(directive_kind::target_role, each);
  CHECK(c.go() == lines{"stop b on n1", "stop a on n1"});
  c.lift(directive_kind::target_role, "a");
  CHECK(c.go() == lines{"start a on n1"});
}

TEST_CASE("serial: the first one waits for the other one, if that has begun") {
  world c(three() + dummy("a") + dummy("b") + order("b", "a", "kind = \"serial\"\n"));
  c.go();
  c.fails("b", "n2");
  REQUIRE(c.stop("a", "n1") == refusal::none);
  auto said = supervisor::advise(c.s, resource_name{"b"});
  CHECK(said.steps.empty());
  CHECK(text_of(said.waits.at(0)) == "b on n2 waits for its turn: a is first");
}

TEST_CASE("at-least: it runs while so many instances do") {
  world c(three() + dummy("db", "clone = {}\n") + dummy("web") + order("db", "web", "at-least = 2\n") +
          prefers("web", "n1"));
  c.go();
  c.direct(directive_kind::standby, "n3");
  CHECK(c.go() == lines{"stop db on n3"});
  c.direct(directive_kind::standby, "n2");
  CHECK(c.go() == lines{"stop web on n1", "stop db on n2"});
  CHECK(c.waits == lines{"web on n1 waits: db must start first"});
  c.lift(directive_kind::standby, "n3");
  CHECK(c.go() == lines{"start db on n3", "start web on n1"});
}

TEST_CASE("or: any one of them will do, and the last one stops after it") {
  world c(three() + dummy("a", "target = \"stopped\"\n") + dummy("b") + dummy("c") + dummy("web") +
          order("a", "web", "or = [\"b\", \"c\"]\n") + prefers("web", "n3"));
  CHECK(c.go() == lines{"start b on n1 + start c on n2", "start web on n3"});
  c.direct(directive_kind::target_role, "b");
  CHECK(c.go() == lines{"stop b on n1"});
  c.direct(directive_kind::target_role, "c");
  CHECK(c.go() == lines{"stop web on n3", "stop c on n2"});

  auto two = three() + dummy("a") + dummy("b") + dummy("web");
  CHECK(
      has(said_of(two + order("a", "web", "or = [\"b\"]\nat-least = 3\n")), "exceeds the number of listed resources"));
  CHECK(has(said_of(two + order("a", "web", "or = [\"x\"]\n")), "unknown resource or group 'x'"));
  CHECK(has(said_of(two + order("a", "web", "or = [\"b\"]\n") + order("web", "b", "")), "form a cycle"));
}

static const std::string primary = "[resource.db]\nagent = \"ocf:heartbeat:Stateful\"\npromotable = { score = 1 }\n"
                                   "promote = { on-fail = \"demote\" }\n"
                                   "monitor = { interval = \"5s\", role = \"promoted\", on-fail = \"demote\" }\n";

TEST_CASE("on-fail = demote: it runs on, and so does what needs only that; what has died is restarted") {
  world c(three() + primary + dummy("reader") + dummy("writer") + order("db", "reader", "") +
          "[[order]]\nfirst = { promote = \"db\" }\nthen = \"writer\"\n" + prefers("writer", "n2"));
  c.go();
  REQUIRE(c.at({"db"}) == "n1* n2 n3");
  c.fails("db", "n1", 9, config::consequence::demote);
  CHECK(c.go() == lines{"stop writer on n2", "demote db on n1", "promote db on n1", "start writer on n2"});
  c.fails("db", "n1", 7, config::consequence::demote);
  CHECK(c.go().at(2) == "stop db on n1");
  CHECK(has(
      said_of(three() + "[resource.a]\nagent = \"ocf:x:y\"\nmonitor = { interval = \"5s\", on-fail = \"demote\" }\n"),
      "only a promoted instance can be demoted"));
}

TEST_CASE("on-fail = demote: a promotion that fails is taken back, and another instance has its turn") {
  world c(three() + primary);
  c.go();
  c.act(config::action::demote, "db", "n1");
  c.done("db", "n1");
  c.act(config::action::promote, "db", "n1");
  c.done("db", "n1", command::act_end::failed, 1);
  CHECK(c.go() == lines{"demote db on n1", "promote db on n2"});
}

TEST_CASE("on-twice: what is done when a look finds a second one") {
  const std::vector<std::pair<std::string, lines>> all{{"keep", {"stop db on n3"}},
                                                       {"restart", {"stop db on n1 + stop db on n3", "start db on n1"}},
                                                       {"stop", {"stop db on n1 + stop db on n3"}},
                                                       {"block", {}}};
  for (const auto& [policy, acts] : all) {
    world c(three() + dummy("db", "on-twice = \"" + policy + "\"\n"));
    c.go();
    c.probe("n3", "db", command::finding::started);
    CHECK(c.go() == acts);
    if (policy != "block") continue;
    c.lift(directive_kind::maintenance, "db");
    CHECK(c.go() == lines{"stop db on n3"});
  }
}

} // namespace troupe::as_written
