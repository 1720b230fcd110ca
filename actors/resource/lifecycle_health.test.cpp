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
  std::string monitor_ends(const agents::outcome& of_agent) {
    after(10s);
    turn();
    return ends(of_agent);
  }
  std::uint64_t id = 0;
};

bool runs_check(const std::string& effects) {
  return effects.starts_with("run check-");
}

TEST_CASE("health check: a start is complete when the check passes") {
  checked b;
  CHECK(b.agent_ends(action::start) == "run check-7.1.1 n1");
  CHECK(b.last_call.timeout == 10s);
  CHECK(b.last_call.environment.at("OCF_RESKEY_port") == "5432");
  CHECK(b.ends(exit_of(1)) == "");
  CHECK(b.core.next_deadline() == b.now + 500ms);
  CHECK(b.after(500ms) == "run check-7.1.2 n1");
  CHECK(b.ends(exit_of(0)) == "done 1 ok 0; turn back");
}

TEST_CASE("health check: a start fails at its timeout, or at once if the program is missing") {
  checked b;
  b.agent_ends(action::start);
  b.ends(timed_out());
  CHECK(runs_check(b.after(57s)));
  CHECK(b.last_call.timeout == 3s);
  b.now += 3s;
  CHECK(b.ends(exit_of(5, "no database\n")) ==
        "done 1 failed 1: health check /bin/ready failed: no database; turn back");
  b.agent_ends(action::start);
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
  CHECK(b.agent_ends(action::start) == "done 1 ok 0; turn back");
  b.runs();
  CHECK(b.monitor_ends(exit_of(0)) == "turn back");
  CHECK(runs_check(b.agent_ends(action::promote)));
  b.ends(exit_of(0));
  b.runs(config::role::promoted);
  CHECK(runs_check(b.monitor_ends(exit_of(8))));
  CHECK(b.ends(exit_of(0)) == "turn back");
}

TEST_CASE("health check: an interruption ends the check and not the service") {
  checked b;
  b.agent_ends(action::start);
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
  CHECK(runs_check(
      b.monitor_ends(agents::exited{0, false, "LoadState=loaded\nActiveState=active\nKillMode=control-group\n", {}})));
  CHECK(b.last_call.arguments.back() == "http://[fd00::1]:5000/");
  CHECK(b.last_call.environment.empty());
  CHECK(b.ends(exit_of(22)).starts_with("monitored failed 1:"));
}

} // namespace troupe::resource::health_test
