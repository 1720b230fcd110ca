// How a plug becomes proven, and what a reading of it then does (docs/internals/safety-fencing.md#proven-plugs).
#include "actors/cluster/fencing/plug_proof.hpp"
#include "actors/fencing/executor_scene.hpp"
#include "actors/fencing/suspect_readings.hpp"

#include <functional>

namespace troupe::fencing::test::proven_plugs {

constexpr duration tolerate = 10s;

struct scene : executor_scene {
  using executor_scene::executor_scene;

  void switch_off(power before = power::on, reason why = reason::operator_request) {
    request_fencing();
    open_attempt(why);
    answer_all(before);
    while (!jobs.empty()) answer(power::off);
  }
  void conclude(silence heard = silence::fell_silent) {
    take(core.listened(listen.value().attempt, heard));
    REQUIRE(commit_said() == refusal::none);
    answer_all(power::on);
    log.clock += 1min;
    log.join("n1", heard == silence::still_answers ? boots : ++boots);
    REQUIRE(follow() == refusal::none);
  }
  void pass_test() {
    switch_off();
    conclude();
    REQUIRE(is_proven());
  }
  void reconfigure(const std::function<void(config::cluster&)>& change) {
    auto next = log.s.config().value;
    change(next);
    log.operator_says(command::config_set{log.s.version_of(cluster::configuration_key{}), next});
    REQUIRE(follow() == refusal::none);
  }
  void suspect() { take(core.suspected(n1, true)); }
  [[nodiscard]] bool is_proven() const { return !cluster::proven_levels(log.s, n1).empty(); }
  [[nodiscard]] bool is_lost() const { return std::holds_alternative<cluster::lost>(log.node("n1").here); }

  unsigned boots = 1;
};

TEST_CASE("proven plugs: only a node that answers until its plug goes from on to off proves it") {
  for (const auto why : {reason::operator_request, reason::fence_failed_stop})
    for (const auto before : {power::on, power::off})
      for (const auto heard : {silence::fell_silent, silence::already_silent, silence::still_answers}) {
        scene c;
        c.switch_off(before, why);
        c.conclude(heard);
        CHECK(c.is_proven() ==
              (why == reason::operator_request && before == power::on && heard == silence::fell_silent));
        CHECK(cluster::nodes_with_untested_plugs(c.log.s).size() == (c.is_proven() ? 2 : 3));
      }
}

TEST_CASE("proven plugs: nothing is recorded for a last resort") {
  auto marked = cluster::test::on_one_pdu();
  marked.devices[0].last_resort = true;
  scene c(marked);
  c.switch_off();
  c.conclude();
  CHECK_FALSE(c.is_proven());
}

TEST_CASE("proven plugs: a test proves nothing if another off may have hit the node") {
  scene c;
  SUBCASE("that of an earlier attempt") {
    REQUIRE(c.log.say(command::late_power_off{c.n1}) == refusal::none);
  }
  SUBCASE("that for another node") {
    c.log.lose("n3"), c.follow();
    REQUIRE(c.log.attempt("n3", "n1") == refusal::none);
    REQUIRE(c.log.say(command::fence_failed{c.n3, c.log.attempt_id("n3"), "no"}) == refusal::none);
  }
  c.follow();
  c.switch_off();
  c.conclude();
  CHECK_FALSE(c.is_proven());
}

TEST_CASE("proven plugs: a change of the level or of the machine ends the proof, also after a rollback") {
  const std::vector<std::function<void(config::cluster&)>> changes{
      [](auto& c) { c.devices[0].plugs[node_name{"n1"}] = "7"; },
      [](auto& c) { c.devices[1].params["ip"] = "192.0.2.3"; },
      [](auto& c) { c.devices[0].params["missing_as_off"] = "1"; },
      [](auto& c) { c.devices[0].agent = "fence_y"; },
      [](auto& c) { c.devices[1].level = 2; },
      [](auto& c) { c.devices.pop_back(); },
      [](auto& c) { c.devices.push_back(c.devices.back()), c.devices.back().name = device_name{"pdu3"}; }};
  for (const auto& change : changes) {
    scene c(cluster::test::on_two_pdus());
    c.pass_test();
    const auto tested = c.log.s.config().value;
    c.reconfigure(change);
    CHECK_FALSE(c.is_proven());
    c.reconfigure([&](auto& next) { next = tested; });
    CHECK_FALSE(c.is_proven());

    scene during_test(cluster::test::on_two_pdus());
    during_test.switch_off();
    during_test.reconfigure(change);
    during_test.take(during_test.core.listened(during_test.listen.value().attempt, silence::fell_silent));
    during_test.commit_said();
    CHECK_FALSE(during_test.is_proven());
  }
  scene c;
  c.pass_test();
  c.reconfigure([&](auto& next) { next.devices[0].timeout = 30s, next.devices[0].plugs[c.n3] = "7"; });
  CHECK(c.is_proven());
  c.log.lose("n1");
  c.log.attempt("n1", "n3");
  REQUIRE(c.log.prove("n1", "n3") == refusal::none);
  CHECK(c.is_proven());
  c.reconfigure([](auto& next) { next.nodes[0].key.bytes[0] = std::byte{7}; });
  CHECK_FALSE(c.is_proven());
}

TEST_CASE("proven plugs: a plug that was found to be wrong needs a new test") {
  scene c;
  c.pass_test();
  REQUIRE(c.log.plug_is(command::plug_event::reads_off, c.log.node("n1").boot) == refusal::none);
  REQUIRE(c.log.plug_is(command::plug_event::reads_on, c.log.s.index()) == refusal::none);
  CHECK_FALSE(c.is_proven());
}

TEST_CASE("proven plugs: a suspected node is lost only if all plugs of a proven level read off") {
  for (const bool tested : {false, true})
    for (const auto first : {power::on, power::off, power::unknown})
      for (const auto second : {power::on, power::off, power::unknown}) {
        scene c(cluster::test::on_two_pdus());
        if (tested) c.pass_test();
        c.suspect();
        c.answer(first);
        c.answer(second);
        CHECK(c.commit_said() == refusal::none);
        CHECK(c.is_lost() == (tested && first == power::off && second == power::off));
      }
}

TEST_CASE("proven plugs: the loss is no proof, and the attempt switches the plug off") {
  scene c;
  c.pass_test();
  c.suspect();
  c.answer(power::off);
  REQUIRE(c.commit_said() == refusal::none);
  c.open_attempt(reason::fence_unclean);
  CHECK(c.said.empty());
  REQUIRE(c.jobs.at(0).what.what == aim::off);
  c.answer(power::off);
  CHECK(c.listen.value().plugs_proven);
}

TEST_CASE("proven plugs: the kernel refuses a reading that something has overtaken") {
  scene c;
  c.pass_test();
  c.suspect();
  c.answer(power::off);
  REQUIRE(c.said.size() == 1);
  const auto maintain = [&](const char* subject) {
    return c.log.operator_says(command::directive{command::directive_kind::maintenance, subject});
  };
  SUBCASE("a join") {
    c.log.join("n1", 9);
  }
  SUBCASE("a wrong plug") {
    c.log.plug_is(command::plug_event::reads_off, c.log.node("n1").boot);
  }
  SUBCASE("a new plug") {
    c.log.change_device([&](auto& d) { d.plugs[c.n1] = "7"; });
  }
  SUBCASE("a planned restart") {
    c.log.say(command::detach{c.n1, c.log.session("n1"), c.log.clock + 1min});
  }
  SUBCASE("maintenance of the node") {
    maintain("n1");
  }
  SUBCASE("maintenance of the cluster") {
    maintain("");
  }
  REQUIRE(c.follow() == refusal::none);
  CHECK(c.commit_said() != refusal::none);
  CHECK_FALSE(c.is_lost());
}

TEST_CASE("proven plugs: a node without power is no case for the mass-loss brake") {
  scene c;
  c.pass_test();
  c.suspect();
  c.answer(power::off);
  c.log.lose("n2");
  c.log.lose("n3");
  REQUIRE(c.commit_said() == refusal::none);
  CHECK(c.is_lost());
}

// n1 is suspected from `from` until `until`, and its plug is on.
std::size_t readings_during(scene& c, suspect_readings& pace, instant from, instant until) {
  std::size_t count = 0;
  pace.suspect(c.n1);
  for (std::optional at = from; at && *at < until; at = pace.next_look()) {
    c.take(pace.look(*at, c.core, tolerate));
    count += c.jobs.size();
    c.answer_all(power::on);
  }
  pace.clear(c.n1);
  c.take(c.core.answers_again(c.n1));
  return count;
}

TEST_CASE("proven plugs: a flapping network causes few readings") {
  for (const bool tested : {false, true}) {
    scene c;
    if (tested) c.pass_test();
    suspect_readings pace(c.n2);
    pace.leader_is(c.n2, true);
    const instant start{1h};
    auto count = readings_during(c, pace, start, start + 1min);
    CHECK(count == (tested ? 3 : 1));
    for (auto at = start + 1min; at < start + 5min; at += 1s) count += readings_during(c, pace, at, at + 500ms);
    CHECK(count == 10);
    CHECK(readings_during(c, pace, start + 10min, start + 11min) > 0);
  }
}

TEST_CASE("proven plugs: one node reads, also if the leader is the silent node") {
  scene c;
  c.pass_test();
  const auto reads = [&](const char* self, const char* leader, bool suspects_n3 = false) {
    suspect_readings pace(node_name{self});
    pace.leader_is(node_name{leader}, std::string_view(self) == leader);
    if (suspects_n3) pace.suspect(c.n3);
    return readings_during(c, pace, instant{1h}, instant{2h}) > 0;
  };
  for (const char* leader : {"n1", "n2", ""}) CHECK((reads("n2", leader) && !reads("n3", leader)));
  CHECK((reads("n3", "n3") && !reads("n2", "n3")));
  CHECK_FALSE(reads("n2", "n1", true)); // it may be the one that is cut off
}

TEST_CASE("proven plugs: the check for silence is short, unless the node has answered since the off") {
  const instant off_at{1h};
  const auto look = [&](bool proven, duration heard) {
    silence_check check(node_name{"n1"}, off_at + 300ms, 300ms);
    if (proven) check.shorten();
    const std::vector<consensus::member_contact> contacts{{node_name{"n1"}, off_at + heard, {}}};
    return check.look(contacts, off_at + heard + 2s, tolerate);
  };
  CHECK(look(true, -2s).has_value());
  CHECK_FALSE(look(false, -2s).has_value());
  CHECK_FALSE(look(true, 100ms).has_value());
}

} // namespace troupe::fencing::test::proven_plugs
