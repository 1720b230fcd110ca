// An attempt that has sent no `off` closes no gate. `late-margin` is 10 s, and the device's `timeout` 20 s.
#include "actors/fencing/executor_scene.hpp"

namespace troupe::fencing::test::without_off {

struct scene : executor_scene {
  explicit scene(config::cluster c = cluster::test::on_one_pdu())
    : executor_scene(std::move(c)) {
    request_fencing();
    open_attempt();
  }
  void fail_reading() {
    answer(power::unknown);
    REQUIRE(commit_said() == refusal::none);
  }
  void fail_off() {
    answer(power::on);
    answer(power::unknown);
    REQUIRE(commit_said() == refusal::none);
  }
};

TEST_CASE("no off: a failed reading leaves the gate open") {
  scene c;
  CHECK(c.log.stop("db", "n1") == refusal::gated);
  c.fail_reading();
  CHECK(c.log.stop("db", "n1") == refusal::none);
  CHECK(c.said.empty());
}

TEST_CASE("no off: a request for an online node reads first, also if there is no other route") {
  auto one_executor = cluster::test::on_one_pdu();
  one_executor.nodes[2].restricted = true;
  scene c(one_executor);
  REQUIRE(c.jobs.at(0).what.what == aim::confirm_off);
  c.fail_reading();
  CHECK(c.gate_closed_for() == 0s);
}

TEST_CASE("no off: a failed off closes the gate, and a later attempt does not open it") {
  scene c;
  c.fail_off();
  CHECK(c.gate_closed_for() == 10s);
  c.log.clock += 3s;
  c.open_attempt();
  c.fail_reading();
  CHECK(c.gate_closed_for() == 7s);
}

TEST_CASE("no off: one off among several supplies closes the gate") {
  for (const bool second_was_sent : {false, true}) {
    scene c(cluster::test::on_two_pdus());
    c.answer_all(power::on);
    c.answer(power::unknown, true);
    c.answer(power::unknown, !second_was_sent);
    REQUIRE(c.commit_said() == refusal::none);
    CHECK(c.gate_closed_for() == (second_was_sent ? 10s : 0s));
  }
}

TEST_CASE("no off: only the executor can say so") {
  scene c;
  const auto id = c.log.attempt_id("n1");
  const command::plug_report report{device_name{"pdu"}, c.n1, command::plug_event::no_off_sent, id};
  CHECK(c.log.say(report, "n2") == refusal::stale_if); // the attempt is open
  REQUIRE(c.log.say(command::fence_failed{c.n1, id, "no result", true}, "n3") == refusal::none);
  CHECK(c.log.say(report, "n3") == refusal::not_its_own);
  CHECK(c.gate_closed_for() == 30s);
}

TEST_CASE("no off: a restarted actor does not know what its predecessor has sent") {
  scene c;
  c.answer(power::on);
  c.restart_actor();
  c.fail_reading();
  CHECK(c.gate_closed_for() == 10s);
}

TEST_CASE("no off: the executor opens the gate that a cancellation or a reboot has closed") {
  for (const bool reboots : {false, true})
    for (const bool off_was_sent : {false, true}) {
      scene c;
      if (off_was_sent) c.answer(power::on);
      if (reboots)
        c.log.join("n1", 2), c.follow();
      else
        c.request_fencing(true);
      CHECK(c.gate_closed_for() == 30s);
      while (!c.jobs.empty()) c.answer(power::unknown);
      CHECK(c.commit_said() == refusal::none);
      CHECK(c.gate_closed_for() == (off_was_sent ? 30s : 0s));
    }
}

TEST_CASE("no off: that report keeps the gate of an earlier attempt, and of an even split") {
  scene earlier;
  earlier.fail_off();
  earlier.open_attempt();
  earlier.request_fencing(true);
  REQUIRE(earlier.commit_said() == refusal::none);
  CHECK(earlier.gate_closed_for() == 10s);

  scene split;
  split.request_fencing(true);
  REQUIRE(split.log.say(command::late_power_off{split.n1}, "n3") == refusal::none);
  REQUIRE(split.commit_said() == refusal::none);
  CHECK(split.gate_closed_for() == 10s);
}

} // namespace troupe::fencing::test::without_off
