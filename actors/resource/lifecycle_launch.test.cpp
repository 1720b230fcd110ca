#include "actors/resource/bench.hpp"
#include "actors/resource/host_watch.hpp"

#include <doctest/doctest.h>

#include <cerrno>

namespace troupe::resource::launch_test {

using namespace test;

const agents::not_started no_space{ENOSPC, "No space left on device"};

// The effects of the first attempt that is not simply retried, or of the last one.
std::string fail_launches(bench& b, duration lasting) {
  auto said = b.ends(no_space);
  for (const auto until = b.now + lasting; said == "launch failed" && b.now < until; said = b.ends(no_space))
    REQUIRE(b.after(launch_retry_pause).starts_with("run "));
  return said;
}

TEST_CASE("launch fault: a stop is retried, and fails only if the fault lasts") {
  bench b;
  b.act(1, action::stop);
  b.turn();
  CHECK(fail_launches(b, launch_patience - 1s) == "launch failed");
  REQUIRE(b.after(launch_retry_pause) == "run 1 stop");
  SUBCASE("it ends") {
    CHECK(b.last_call.timeout == 40s);
    CHECK(b.ends(exit_of(0)) == "empty db");
  }
  SUBCASE("it lasts") {
    CHECK(b.ends(no_space).starts_with("launch failed; done 1 failed 1: cannot run the agent"));
  }
}

TEST_CASE("launch fault: a start that never ran leaves nothing to stop") {
  bench b;
  b.act(1, action::start);
  b.turn();
  SUBCASE("it is withdrawn") {
    b.ends(no_space);
    CHECK(b.act(1, action::start, true) == "turn back; done 1 not-run 0");
  }
  SUBCASE("the fault lasts") {
    CHECK(fail_launches(b, 1h).starts_with("launch failed; done 1 not-run 1"));
  }
}

TEST_CASE("launch fault: a monitor fails only if a process of the resource has ended") {
  bench b;
  b.runs();
  b.after(10s);
  b.turn();
  CHECK(fail_launches(b, 10min) == "launch failed");
  b.process_ends(agents::generation::original);
  b.after(launch_retry_pause);
  CHECK(b.ends(no_space) == "launch failed; turn back; turn? monitor");
  CHECK(b.last_ask.recovery);
  b.turn();
  CHECK(fail_launches(b, 1min).starts_with("launch failed; monitored failed 1"));
}

TEST_CASE("launch fault: a probe fails only if a start may wait for it") {
  bench b;
  b.w.probe = b.w.soon = true;
  SUBCASE("the resource runs here") {
    b.w.held = true;
    b.want();
    b.turn();
    CHECK(fail_launches(b, 10min) == "launch failed");
  }
  SUBCASE("the resource is not known to run here") {
    b.want();
    b.turn();
    CHECK(fail_launches(b, 10min) == "launch failed; probed failed 1; turn back");
  }
}

TEST_CASE("launch fault: a notification is not retried, because other nodes wait for it") {
  bench b;
  b.runs();
  b.round(3, command::notice_stage::before);
  b.turn();
  CHECK(b.ends(no_space) == "launch failed; notified 3 before; turn back");
}

TEST_CASE("launch fault: an agent that cannot be executed is not a fault of the host") {
  bench b;
  b.act(1, action::stop);
  b.turn();
  CHECK(b.ends(agents::not_started{ENOEXEC, "Exec format error"}).starts_with("done 1 failed 1"));
}

TEST_CASE("host watch: a fault ends when no launch has failed for some seconds") {
  host_watch w;
  instant now{1000s};
  REQUIRE(w.begin_test(now));
  CHECK_FALSE(w.begin_test(now));
  w.test_ended({}, now);
  CHECK(w.next_deadline() == now + launch_test_interval);
  w.launch_failed("no space", now);
  w.launch_failed("no memory", now);
  for (int i = 0; i < 3; ++i) {
    CHECK(w.status().launch_error == "no space");
    now += launch_retry_pause;
    REQUIRE(w.begin_test(now));
    w.test_ended({}, now);
  }
  CHECK(w.status() == command::host_status{});
}

TEST_CASE("host watch: the list of late monitors is limited") {
  host_watch w;
  instant now{1000s};
  CHECK_FALSE(w.late_monitors_due(true, now));
  now += monitor_is_late_after;
  REQUIRE(w.late_monitors_due(true, now));
  std::set<resource_name> late;
  for (int i = 0; i < 20; ++i) late.insert(resource_name{"r" + std::to_string(i)});
  w.set_late_monitors(late, now);
  CHECK(w.status().late_monitors.size() == command::max_late_monitors);
  CHECK(w.status().more_late_monitors == 4);
  CHECK(w.late_monitors_due(false, now + monitor_is_late_after));
}

} // namespace troupe::resource::launch_test
