#include "actors/resource/bench.hpp"

#include <doctest/doctest.h>

namespace troupe::resource::health_test {

using namespace test;

struct checked : bench {
  config::resource r = definition_of("db");

  checked() {
    r.check.emplace().command = {"/bin/ready", "{node}"};
    configure();
  }
  void configure() {
    how = blueprint_of(r);
    how.address = "fd00::1";
    w.how = how;
  }
  std::string agent_ends(action a, int status = 0) {
    act(++id, a);
    turn();
    return ends(exit_of(status));
  }
  std::string debug_start_ends() {
    w.held = true;
    w.watch.reset();
    w.act = cluster::open_act{log_index{++id}, action::start};
    w.act->debug = command::debug_mode::output;
    want();
    turn();
    return ends(exit_of(0));
  }
  std::string monitor_ends(const agents::outcome& of_agent) {
    after(10s);
    turn();
    return ends(of_agent);
  }
  std::string awaits_check(command::check_after after, bool maintained = false) {
    w.held = true;
    w.act.reset();
    w.watch = upkeep{config::role::started, true, maintained, log_index{50}, after};
    return want();
  }
  std::string attempt_ends(duration later, const agents::outcome& result) {
    now += later;
    after(0s);
    REQUIRE(turn().starts_with("run check-"));
    return ends(result);
  }
  std::uint64_t id = 0;
};

bool runs_check(const std::string& effects) {
  return effects.starts_with("run check-");
}

TEST_CASE("health check: a debug start is complete when the check passes") {
  checked b;
  CHECK(b.debug_start_ends() == "run check-7.1.1 n1");
  CHECK(b.last_call.timeout == 10s);
  CHECK(b.last_call.environment.at("OCF_RESKEY_port") == "5432");
  CHECK(b.ends(exit_of(1)) == "");
  CHECK(b.core.next_deadline() == b.now + 500ms);
  CHECK(b.after(500ms) == "run check-7.1.2 n1");
  CHECK(b.ends(exit_of(0)) == "done 1 ok 0; turn back");
}

TEST_CASE("health check: a debug start fails at its timeout, or at once if the program is missing") {
  checked b;
  b.debug_start_ends();
  b.ends(timed_out());
  CHECK(runs_check(b.after(57s)));
  CHECK(b.last_call.timeout == 3s);
  b.now += 3s;
  CHECK(b.ends(exit_of(5, "no database\n")) ==
        "done 1 failed 1: health check /bin/ready failed: no database; turn back");
  b.debug_start_ends();
  CHECK(b.ends(no_such_file()).starts_with("done 2 failed 1:"));
}

TEST_CASE("health check: no exit code means stopped, promoted or not installed") {
  for (int status : {1, 2, 5, 6, 7, 8, 190}) {
    checked b;
    b.runs();
    CHECK(runs_check(b.monitor_ends(exit_of(0))));
    CHECK(b.ends(exit_of(status)).starts_with("monitored failed 1:"));
  }
}

TEST_CASE("health check: one timeout is tolerated, as for the agent") {
  checked b;
  b.runs();
  b.monitor_ends(exit_of(0));
  CHECK(b.ends(timed_out()) == "turn back");
  b.monitor_ends(exit_of(0));
  CHECK(b.ends(timed_out()).starts_with("monitored failed 1:"));
  CHECK(b.last_details.end == command::call_end::timed_out);
}

TEST_CASE("health check: not after a probe, a demotion, a stop or a failure of the agent") {
  checked b;
  b.w.probe = true;
  b.want();
  b.turn();
  CHECK(b.ends(exit_of(0)) == "probed started 0; turn back");
  b.runs();
  CHECK(b.monitor_ends(exit_of(7)).starts_with("monitored failed 7"));
  CHECK(b.agent_ends(action::start, 1).starts_with("done 1 failed 1"));
  CHECK(b.agent_ends(action::demote) == "done 2 ok 0; turn back");
  CHECK(b.agent_ends(action::stop) == "empty db");
}

TEST_CASE("health check: only in the promoted role") {
  checked b;
  b.r.check->only_in = config::role::promoted;
  b.configure();
  CHECK(b.debug_start_ends() == "done 1 ok 0; turn back");
  b.runs();
  CHECK(b.monitor_ends(exit_of(0)) == "turn back");
  CHECK(b.agent_ends(action::promote) == "done 2 ok 0; turn back");
  b.runs(config::role::promoted);
  CHECK(runs_check(b.monitor_ends(exit_of(8))));
  CHECK(b.ends(exit_of(0)) == "turn back");
}

TEST_CASE("health check: an interruption ends the check and not the service") {
  checked b;
  b.debug_start_ends();
  SUBCASE("the session ends") {
    CHECK(b.session(0) == "end check-7.1.1");
  }
  SUBCASE("the check is removed") {
    b.r.check.reset();
    b.configure();
    b.want();
    CHECK(b.ends(exit_of(1)) == "done 1 ok 0; turn back");
  }
  SUBCASE("a stop does not wait for a monitor's check") {
    b.ends(exit_of(0));
    b.runs();
    b.monitor_ends(exit_of(0));
    CHECK(b.act(2, action::stop) == "end check-7.1.3");
  }
}

TEST_CASE("health check: HTTP for an active systemd unit") {
  checked b;
  b.r.agent = {"systemd", "", "keystone"};
  b.r.check.emplace().http = "http://{address}:5000/";
  b.configure();
  b.runs();
  const agents::exited active{0, false, "LoadState=loaded\nActiveState=active\nKillMode=control-group\n", {}};
  CHECK(runs_check(b.monitor_ends(active)));
  CHECK(b.last_call.input == "url \"http://[fd00::1]:5000/\"\n");
  CHECK(b.last_call.environment.empty());
  b.ends(exit_of(22));
  CHECK(b.ends(active).starts_with("monitored failed 1: health check"));
}

using command::check_after;

TEST_CASE("readiness: the start ends with its agent, and no turn is held between the attempts of the check") {
  checked b;
  CHECK(b.agent_ends(action::start) == "done 1 ok 0; turn back");
  CHECK(b.awaits_check(check_after::start) == "turn? notice");
  CHECK(b.attempt_ends(0s, exit_of(1, "cold\n")) ==
        "check 50 pending: health check /bin/ready failed: cold; turn back");
  CHECK(b.last_call.environment.at("OCF_RESKEY_port") == "5432");
  CHECK(b.core.next_deadline() == b.now + 500ms);
  CHECK(b.attempt_ends(500ms, exit_of(1)) == "turn back");
  CHECK(b.attempt_ends(500ms, exit_of(0)) == "check 50 passed; turn back");
  CHECK(b.after(1s) == "");
}

TEST_CASE("readiness: the agent and the check share the start timeout") {
  checked b;
  b.r.monitors.clear();
  b.configure();
  b.act(1, action::start);
  b.turn();
  b.now += 50s;
  b.ends(exit_of(0));
  b.awaits_check(check_after::start);
  CHECK(b.attempt_ends(7s, exit_of(1)).starts_with("check 50 pending"));
  CHECK(b.last_call.timeout == 3s);
  CHECK(b.attempt_ends(3s, exit_of(1)).starts_with("check 50 failed"));
}

TEST_CASE("readiness: an attempt gives way") {
  checked b;
  b.awaits_check(check_after::start);
  REQUIRE(b.turn() == "run check-7.1.1 n1");
  SUBCASE("to a stop") {
    CHECK(b.act(2, action::stop) == "end check-7.1.1");
    CHECK(b.ends(exit_of(0)) == "turn back; turn? act");
  }
  SUBCASE("to a notification") {
    CHECK(b.round(3, command::notice_stage::before) == "end check-7.1.1");
  }
}

TEST_CASE("readiness: monitors call only the agent meanwhile") {
  checked b;
  b.awaits_check(check_after::start);
  b.attempt_ends(0s, exit_of(1));
  CHECK(b.monitor_ends(exit_of(0)).starts_with("turn back"));
  CHECK(b.monitor_ends(exit_of(7)).starts_with("monitored failed 7"));
}

TEST_CASE("readiness: a result that was lost with its session is reported again") {
  checked b;
  b.awaits_check(check_after::reload);
  b.attempt_ends(0s, exit_of(0));
  b.session(8);
  b.awaits_check(check_after::reload);
  CHECK(b.attempt_ends(0s, exit_of(0)) == "check 50 passed; turn back");
}

TEST_CASE("readiness: the wait does not time out in maintenance") {
  checked b;
  b.r.monitors.clear();
  b.configure();
  b.awaits_check(check_after::discovery, true);
  CHECK(b.attempt_ends(1h, exit_of(1)).starts_with("check 50 pending"));
  b.awaits_check(check_after::discovery);
  CHECK(b.attempt_ends(59s, exit_of(1)) == "turn back");
  CHECK(b.attempt_ends(1s, exit_of(1)).starts_with("check 50 failed"));
}

TEST_CASE("readiness: a check that is removed counts as passed") {
  checked b;
  b.r.check.reset();
  b.configure();
  b.awaits_check(check_after::start);
  CHECK(b.turn() == "check 50 passed; turn back");
}

TEST_CASE("readiness: a unit that systemd has restarted gets time for its check") {
  auto active = [](const std::string& invocation) {
    return agents::exited{0, false, "LoadState=loaded\nActiveState=active\nInvocationID=" + invocation + "\n", {}};
  };
  checked b;
  b.r.agent = {"systemd", "", "keystone"};
  b.configure();
  b.runs();
  b.monitor_ends(active("a1"));
  b.ends(exit_of(0));
  auto check_fails_between = [&](const agents::outcome& before, const agents::outcome& after) {
    b.monitor_ends(before);
    REQUIRE(b.ends(exit_of(1)).starts_with("run monitor-"));
    return b.ends(after);
  };
  auto in_state = [](const std::string& state) {
    return agents::exited{0, false, "LoadState=loaded\nActiveState=" + state + "\nInvocationID=b2\n", {}};
  };
  SUBCASE("the same invocation") {
    CHECK(check_fails_between(active("a1"), active("a1")).starts_with("monitored failed 1"));
  }
  SUBCASE("a restart during the check") {
    CHECK(check_fails_between(active("a1"), active("b2")).starts_with("check 0 pending"));
  }
  SUBCASE("a restart that ends after the check") {
    CHECK(check_fails_between(active("a1"), in_state("activating")).empty());
    CHECK(b.after(1s).starts_with("run monitor-"));
    CHECK(b.ends(active("b2")).starts_with("check 0 pending"));
  }
  SUBCASE("a restart that never ends") {
    check_fails_between(active("a1"), in_state("activating"));
    b.after(1h);
    CHECK(b.ends(exit_of(0)).starts_with("monitored failed 1")); // after the journal was read
  }
  SUBCASE("a crash during the check") {
    check_fails_between(active("a1"), in_state("failed"));
    CHECK(b.ends(exit_of(0)).starts_with("monitored failed 1"));
  }
  SUBCASE("another invocation") {
    CHECK(check_fails_between(active("b2"), active("b2")) ==
          "check 0 pending: health check /bin/ready failed: exit code 1; turn back");
    b.awaits_check(check_after::unit_restart);
    CHECK(b.attempt_ends(0s, exit_of(0)) == "check 50 passed; turn back");
    b.runs();
    CHECK(check_fails_between(active("b2"), active("b2")).starts_with("monitored failed 1"));
  }
}

} // namespace troupe::resource::health_test
