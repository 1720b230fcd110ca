// Units of systemd: their processes are not in the resource's slice, and one operation is several programs.
#include "actors/resource/bench.hpp"

#include <doctest/doctest.h>

namespace troupe::resource::unit_test {

using namespace test;

agents::exited shown(const std::string& active, const std::string& more = {}) {
  return {0, false, "LoadState=loaded\nActiveState=" + active + "\nKillMode=control-group\n" + more, {}};
}

// Before a stop the daemon's own unit is looked at as well.
agents::exited shown_with_daemon(const std::string& active) {
  auto both = shown(active);
  both.output += "\n" + shown("active").output;
  return both;
}

struct unit_bench : bench {
  unit_bench() {
    auto r = definition_of("db");
    r.agent = {"systemd", "", "postgresql"};
    r.params = {};
    w.how = how = blueprint_of(std::move(r));
  }
};

TEST_CASE("a start: several programs within one time, and one turn") {
  unit_bench b;
  b.act(12, action::start);
  CHECK(b.turn() == "run 12 show");
  CHECK(b.last_call.timeout == 60s);
  CHECK(b.last_call.grace == kill_grace);
  b.now += 1s;
  CHECK(b.ends(shown("inactive")) == "run 12 -D"); // the marker
  CHECK(b.ends(exit_of(0)) == "run 12 -D");
  CHECK(b.ends(exit_of(0)) == "run 12 show");
  CHECK(b.ends(shown("inactive")) == "run 12 start");
  CHECK(b.last_call.arguments.back() == "postgresql.service");
  CHECK(b.last_call.timeout == 59s);
  CHECK(b.ends(exit_of(0)) == "run 12 show");
  CHECK(b.ends(shown("active")) == "done 12 ok 0; turn back");
}

TEST_CASE("what is on its way is looked at each second, and not beyond its time") {
  unit_bench b;
  b.act(12, action::stop);
  b.turn();
  b.ends(shown_with_daemon("active"));
  b.ends(exit_of(0));
  b.ends(exit_of(0));
  b.now += 39s;
  CHECK(b.ends(shown("deactivating")) == "");
  CHECK(b.core.next_deadline() == b.now + 1s);
  CHECK_FALSE(b.core.at_rest());
  SUBCASE("an alarm for something else") {
    CHECK(b.after(500ms) == "");
  }
  SUBCASE("its time is over") {
    CHECK(b.after(1s) == "run 12 --unit=postgresql.service");
    CHECK(b.ends(no_such_file()) == "done 12 failed 143: timed out after 40000ms: postgresql.service is deactivating; turn back");
    CHECK(b.core.next_deadline() == std::nullopt);
  }
}

TEST_CASE("without a timeout, a stop goes on while systemd runs steps that it limits itself") {
  unit_bench b;
  auto r = *b.how.definition;
  r.stop_timeout = {};
  b.w.how = b.how = blueprint_of(std::move(r));
  b.act(12, action::stop);
  b.turn();
  const auto began = b.now;
  const auto is_awaited = [&](const std::string& step, duration until) {
    while (b.now < began + until) {
      auto answer = shown("deactivating", "TimeoutStopUSec=1min 30s\nSubState=" + step + "\n");
      if (b.last_call.arguments.back() == "trouped.service") answer.output += "\n" + shown("active").output;
      if (b.ends(answer).empty() && b.after(1s).contains("--unit=")) return false; // it reads the journal
    }
    return true;
  };
  CHECK(is_awaited("stop", 80s));
  CHECK(is_awaited("stop-sigterm", 160s));
  SUBCASE("but not after SIGKILL") {
    CHECK_FALSE(is_awaited("stop-sigkill", 195s));
  }
  SUBCASE("and not for ever") {
    CHECK(is_awaited("stop-post", 1h));
    CHECK_FALSE(is_awaited("stop-post", 1h + 15s));
  }
}

TEST_CASE("a stop is good when systemd says so and the slice is empty as well") {
  unit_bench b;
  b.act(12, action::stop);
  b.turn();
  b.ends(shown_with_daemon("active"));
  b.ends(exit_of(0));
  b.ends(exit_of(0));
  SUBCASE("inactive") {
    CHECK(b.ends(shown("inactive")) == "run 12 -f");
    b.ends(exit_of(0));
    CHECK(b.ends(shown("inactive")) == "empty db");
    CHECK(b.ends(exit_of(0)) == "done 12 ok 0; turn back");
  }
  SUBCASE("it runs on, though the slice is empty") {
    CHECK(b.ends(shown("active")) == "");
    CHECK(b.after(1s) == "run 12 show");
    CHECK(b.ends(shown_with_daemon("active")) == "run 12 -f");
    CHECK(b.ends(exit_of(0)) == "run 12 3"); // seconds, of timeout(1)
  }
}

TEST_CASE("without systemctl nothing is known to be stopped, however empty the slice is") {
  unit_bench b;
  SUBCASE("a stop after a start that could not run either") {
    b.act(12, action::start);
    b.turn();
    CHECK(b.ends(no_such_file()) == "done 12 failed 5: systemd:postgresql is not installed on this node; turn back");
    b.act(13, action::stop);
    b.turn();
    CHECK(b.ends(no_such_file()) == "done 13 failed 5: systemd:postgresql is not installed on this node; turn back");
  }
  SUBCASE("a probe where nobody has started it") {
    b.w.probe = true;
    b.want();
    CHECK(b.turn(urgency::probe) == "run probe-7.1.1 show");
    CHECK(b.ends(no_such_file()) == "probed failed 5; turn back");
  }
}

TEST_CASE("a probe finds what runs, also without any process in the slice") {
  unit_bench b;
  b.w.probe = true;
  b.want();
  b.turn(urgency::probe);
  SUBCASE("running") {
    CHECK(b.ends(shown("active")) == "probed started 0; turn back");
  }
  SUBCASE("not running") {
    CHECK(b.ends(shown("inactive")) == "probed not-held 7; turn back");
  }
  SUBCASE("starting just now: nobody has failed yet") {
    CHECK(b.ends(shown("activating")) == "");
    CHECK(b.after(1s) == "run probe-7.1.1 show");
    CHECK(b.ends(shown("active")) == "probed started 0; turn back");
  }
}

TEST_CASE("a monitor that waits for its unit gives way to an act") {
  unit_bench b;
  b.runs();
  b.after(10s);
  b.turn(urgency::monitor);
  CHECK(b.ends(shown("activating")) == "");
  CHECK(b.act(12, action::stop) == "end monitor-7.1.1");
  CHECK(b.ends(exit_of(0)) == "turn back; turn? act");
  CHECK(b.turn() == "run 12 show");
}

TEST_CASE("a monitor says in systemd's words what has failed") {
  unit_bench b;
  b.runs();
  b.after(10s);
  b.turn(urgency::monitor);
  CHECK(b.ends(shown("failed", "SubState=failed\nResult=signal\nExecMainStatus=9\n")) ==
        "run monitor-7.1.1 --unit=postgresql.service");
  CHECK(b.last_call.timeout == agents::systemd::journal_timeout);
  CHECK_FALSE(b.core.calls()); // the journal is not kept where read-only users see it
  CHECK(b.ends(agents::exited{0, false, "out of memory\n", {}}) ==
        "monitored failed 1: postgresql.service is in the failed state (signal 9); turn back");
  CHECK(b.last_details.output.starts_with("out of memory\n"));
  CHECK(b.last_details.interval == 10s);
}

TEST_CASE("in a group that is told of others, a unit has been told without any program") {
  unit_bench b;
  b.runs();
  b.round(20, command::notice_stage::before);
  CHECK(b.turn(urgency::notice) == "notified 20 before; turn back");
}

} // namespace troupe::resource::unit_test
