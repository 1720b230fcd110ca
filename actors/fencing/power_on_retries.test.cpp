#include "actors/fencing/power_on_retries.hpp"

#include "actors/cluster/testing/plug_script.hpp"

#include <doctest/doctest.h>

namespace troupe::power_on_retries_test {

using namespace fencing;
using namespace cluster::test;

// n2 has fenced n1, and has begun to power it on.
struct scene : plug_script {
  scene()
    : plug_script(on_one_pdu()) {
    lose("n1");
    attempt("n1");
    prove("n1");
    cores.at("n2").started(plug);
    publish();
  }
  // n2 has begun to fence n1, which has two supplies. Only `plug` is followed.
  scene(const config::cluster& two_supplies, bool seen_on)
    : plug_script(two_supplies) {
    if (seen_on) REQUIRE(plug_is(command::plug_event::supply_on, {}) == refusal::none);
    lose("n1");
    REQUIRE(attempt("n1") == refusal::none);
  }
  void restart_executor() {
    REQUIRE(join("n2") == refusal::none);
    publish();
  }
  void publish() {
    const auto* record = s.find(plug);
    for (auto& [name, core] : cores) core.record_changed(now, plug, record != nullptr ? &record->value : nullptr);
  }
  // Returns the calls.
  std::string carry_out(const std::string& name, const orders::outputs& all) {
    std::string calls;
    for (const auto& each : all) {
      if (const auto* o = std::get_if<orders::order>(&each)) {
        calls += name + ":" + std::string(name_of(o->what.what));
      } else if (say(std::get<orders::say>(each).what.what, name.c_str()) == refusal::none) {
        cores.at(name).failure_is_recorded(plug);
        publish();
      }
    }
    return calls;
  }
  std::string answer(const std::string& name, bool reached, aim what = aim::on, bool is_off = false) {
    const job_over how{.what = {{}, what, plug.target}, .reached = reached, .called = true, .opposite_state = is_off};
    return carry_out(name, cores.at(name).over(now, s.index(), plug.device, how));
  }
  std::string wait() {
    now += longest_power_on_pause;
    std::string calls;
    for (auto& [name, core] : cores) calls += carry_out(name, core.look(now, s, session(name.c_str())));
    return calls;
  }

  instant now{100s};
  std::map<std::string, power_on_retries> cores{{"n2", power_on_retries(node_name{"n2"})},
                                                {"n3", power_on_retries(node_name{"n3"})}};
};

TEST_CASE("the nodes take turns until the power-on succeeds") {
  scene c;
  CHECK(c.wait() == "");
  c.answer("n2", false);
  CHECK(c.wait() == "n3:on");
  c.answer("n3", false);
  CHECK(c.wait() == "n2:on");
  c.answer("n2", true);
  CHECK(c.s.find(c.plug) == nullptr);
  for (const auto& [name, core] : c.cores) CHECK_FALSE(core.next_look());
}

TEST_CASE("another node takes over from a lost executor") {
  scene c;
  c.lose("n2");
  CHECK(c.wait() == "n3:on");
}

TEST_CASE("a node takes over although the log does not show the loss of the executor") {
  scene c;
  CHECK(c.wait() == "");
  CHECK(c.wait() == "n3:on");
}

TEST_CASE("the executor retries although quorum was lost before its attempt was closed") {
  plug_script c(on_one_pdu(), known_level);
  c.lose("n1");
  c.attempt("n1");
  const auto open_attempt = c.s.index();
  auto retries_after = [&](log_index attempt) {
    power_on_retries core(node_name{"n2"});
    instant now{100s};
    job failed{attempt, aim::on, c.plug.target};
    int retries = 0;
    for (; retries < 3; ++retries) {
      core.over(now, c.s.index(), c.plug.device, {.what = failed, .called = true});
      now += longest_power_on_pause;
      const auto due = core.look(now, c.s, c.session("n2"));
      if (due.empty()) break;
      failed = std::get<orders::order>(due.front()).what;
    }
    return retries;
  };
  CHECK(retries_after(open_attempt) == 3);
  CHECK(retries_after(log_index{open_attempt.value - 1}) == 0); // a later attempt needs the plug
}

TEST_CASE("the plug of a node that has rejoined is read first") {
  scene c;
  c.answer("n2", false);
  c.join("n1", 2);
  CHECK(c.wait() == "n3:confirm on");
  CHECK(c.answer("n3", false, aim::confirm_on, true) == "n3:on");
}

TEST_CASE("maintenance of the node ends the retries") {
  scene c;
  c.answer("n2", false);
  c.operator_says(command::directive{.kind = command::directive_kind::maintenance, .subject = "n1"});
  CHECK(c.wait() == "");
  CHECK(c.s.find(c.plug) == nullptr);
}

TEST_CASE("a supply that an interrupted attempt may have switched off") {
  auto configured = on_two_pdus();
  configured.devices.push_back(configured.devices.back());
  auto& fallback = configured.devices.back();
  fallback.name = device_name{"rack"};
  fallback.params["ip"] = "192.0.2.3";
  fallback.level = 2;
  const auto fence_with_fallback = [](scene& c) {
    const command::fence_attempt next{c.plug.target, c.node("n1").boot, node_name{"n2"}, c.session("n2"), 2};
    REQUIRE(c.say(next) == refusal::none);
    REQUIRE(c.prove("n1") == refusal::none);
  };

  SUBCASE("is read and powered on when its node has rejoined") {
    scene c(configured, true);
    c.restart_executor();
    CHECK(c.wait() == "");
    REQUIRE(c.join("n1") == refusal::none);
    CHECK(c.wait().starts_with("n2:confirm on"));
    CHECK(c.answer("n2", false, aim::confirm_on, true) == "n2:on");
  }
  SUBCASE("is left alone if it may be an unused outlet") {
    scene c(configured, false);
    c.restart_executor();
    c.join("n1");
    CHECK(c.wait() == "");
  }
  SUBCASE("stays off after an operator's confirmation") {
    scene c(configured, true);
    c.restart_executor();
    REQUIRE(c.operator_says(command::fence_proof{c.plug.target, c.node("n1").boot, config::proof_kind::operator_word,
                                                 log_index{}, "unplugged"}) == refusal::none);
    CHECK(c.wait() == "");
  }
  SUBCASE("is powered on after a reboot by another level") {
    scene c(configured, true);
    c.restart_executor();
    fence_with_fallback(c);
    CHECK(c.wait() == "n2:on");
  }
  SUBCASE("stays off if the other level keeps the node off") {
    fallback.reboot = false;
    scene c(configured, true);
    c.restart_executor();
    fence_with_fallback(c);
    CHECK(c.wait() == "");
  }
}

} // namespace troupe::power_on_retries_test
