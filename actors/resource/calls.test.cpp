// Agents that call commands which are not there.
#include "actors/resource/bench.hpp"

#include <doctest/doctest.h>

namespace troupe::resource::calls_test {

using namespace test;

agents::ocf::installation mute(bool has_commands = false) {
  agents::ocf::installation where;
  if (has_commands) where.commands = "/usr/libexec/troupe";
  where.no_commands = "they are missing";
  where.called_by = [](const std::vector<std::string>& programs) {
    return std::string(programs.front().ends_with("/pgsql") ? "crm_master" : "");
  };
  return where;
}

TEST_CASE("without the commands that the agent calls nothing is started or promoted") {
  bench b(mute());
  CHECK(b.act(12, action::start) == "turn? act");
  CHECK(b.turn() == "list"); // what it left of an earlier time
  CHECK(b.lists(agents::living{}) == "done 12 not-run 5: the agent calls crm_master, and they are missing; turn back");
  b.act(13, action::promote);
  CHECK(b.turn() == "done 13 failed 5: the agent calls crm_master, and they are missing; turn back");
}

TEST_CASE("what may run is looked at and stopped all the same") {
  bench b(mute());
  SUBCASE("a stop") {
    b.act(12, action::stop);
    CHECK(b.turn() == "run 12 stop");
  }
  SUBCASE("a probe") {
    b.w.probe = true;
    b.want();
    CHECK(b.turn(urgency::probe) == "run probe-7.1.1 monitor");
  }
}

TEST_CASE("with them, or with an agent that calls none, it is started") {
  SUBCASE("with them") {
    bench b(mute(true));
    b.act(12, action::start);
    CHECK(b.turn() == "run 12 start");
  }
  SUBCASE("without a call") {
    bench b(mute());
    auto r = definition_of("db");
    r.agent.type = "IPaddr2";
    b.w.how = b.how = blueprint_of(std::move(r));
    b.act(12, action::start);
    CHECK(b.turn() == "run 12 start");
  }
}

TEST_CASE("the last logged error is added to the exit reason, unless it repeats it") {
  auto note = [](const char* output) { return of_action(agents::exited{6, false, {}, output}, "IPaddr2", {}).note; };
  CHECK(note("Dec 30 05:37:00 ERROR: no eth9\nINFO: done\nocf-exit-reason:[findif] failed\n") ==
        "[findif] failed: no eth9");
  CHECK(note("ERROR: no disk\nocf-exit-reason:no disk\n") == "no disk");
}

} // namespace troupe::resource::calls_test
