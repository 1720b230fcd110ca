// What the status still has of an earlier configuration, or of long ago.
#include "tools/pacemaker/cib/cib_fixture.hpp"

namespace troupe::pacemaker::simulate::left_over_test {

using namespace cib_fixture;

TEST_CASE("left over: defaults for an agent count for its orphans") {
  auto for_agent = [](const std::string& type) {
    auto rule = R"(<rule id="r" score="INFINITY"><rsc_expression id="e" type=")" + type + R"("/></rule>)";
    return read_cib({.on_n1 = started("gone"),
                     .configuration = R"(<rsc_defaults><meta_attributes id="d">)" + rule +
                                      nvpair("is-managed", "false") + "</meta_attributes></rsc_defaults>"});
  };
  CHECK_FALSE(does(for_agent("D"), "Stop       gone"));
  CHECK(does(for_agent("Other"), "Stop       gone"));
}

TEST_CASE("left over: what migrated before it became promotable is unpromoted") {
  auto clone = R"(<clone id="all">)" + meta("promotable", "true") + primitive("db", "D") + "</clone>";
  auto i = read_cib({.constraints = located("all", "n1", "-INFINITY") + located("all", "n2", "-INFINITY"),
                     .resources = clone,
                     .on_n1 = reported("db", "D", op("db", "migrate_from", "0", "0"))});
  CHECK(does(i, "Stop       db:0 ( Unpromoted n1 )"));
}

TEST_CASE("left over: once a host reports what is inside of a bundle, that is an orphan in the containers too") {
  auto with = [](const std::string& on_host) {
    return read_cib({.resources = box(primitive("in", "D"), "replicas=\"1\""),
                     .on_n1 = box_is_up + on_host,
                     .states = state_behind("box-0", started("in"))});
  };
  auto stale = with(reported("in", "D", op("in", "monitor", "0", "7")));
  CHECK(does(stale, "Stop       in ( box-0 )"));
  CHECK(does(stale, "Start      in:0 ( box-0 )"));
  CHECK_FALSE(does(with(""), "Stop       in"));
}

TEST_CASE("left over: a probe that could not use its parameters says 'not running', also when it has expired") {
  auto probe = op("db", "monitor", "0", "2");
  probe.replace(probe.find("call-id=\"1\""), 11, "call-id=\"5\"");
  probe.replace(probe.find("1:1:2:x"), 7, "1:1:7:x");
  auto parsed = cib::parse(text_of({.constraints = located("db", "n1", "100"),
                                    .resources = primitive("db", "D", meta("failure-timeout", "60s")),
                                    .on_n1 = reported("db", "D", op("db", "start", "0", "0") + probe)}));
  REQUIRE(parsed);
  CHECK(does(from_cib(*parsed, stamp{std::chrono::seconds{1'700'000'600}}), "Start      db ( n1 )"));
}

} // namespace troupe::pacemaker::simulate::left_over_test
